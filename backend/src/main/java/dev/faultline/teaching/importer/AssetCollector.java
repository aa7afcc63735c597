package dev.faultline.teaching.importer;

import dev.faultline.teaching.importer.markup.MarkupConverter;
import dev.faultline.teaching.importer.source.Exclusion;
import dev.faultline.teaching.importer.source.SourceFolder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/// Turns the images and attachments of one import into assets, unless they must not be copied.
final class AssetCollector {
  /// Keeps the path of a copy within the limit of a course.
  private static final int MAX_NAME_BYTES = 110;

  private final SourceFolder folder;
  private final ToLongFunction<String> maxBytes;
  private final boolean includesPrivate;
  private final Map<Path, LinkTarget.Asset> assets = new HashMap<>();
  private final Set<String> names = new HashSet<>();

  /// @param maxBytes the size limit of a file, by its name
  /// @param includesPrivate whether a file with a marked solution is copied
  AssetCollector(SourceFolder folder, ToLongFunction<String> maxBytes, boolean includesPrivate) {
    this.folder = folder;
    this.maxBytes = maxBytes;
    this.includesPrivate = includesPrivate;
  }

  /// Returns `file` as an asset with a short, portable and unique name, or a dead link if it is too
  /// large or private. A long name loses its beginning, so that it keeps its extension.
  LinkTarget of(Path file) throws IOException {
    LinkTarget.Asset known = assets.get(file);
    if (known != null) {
      return known;
    }
    String name = String.valueOf(file.getFileName()).replaceAll("[^\\p{L}\\p{N}._-]+", "-");
    while (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
      name = name.substring(name.offsetByCodePoints(0, 1));
    }
    name = name.replaceAll("^\\.|\\.$", "-");
    if (Files.size(file) > maxBytes.applyAsLong(name)) {
      folder.markUsed(file, SourceFolder.Use.TOO_LARGE);
      return new LinkTarget.Dead("too-large");
    }
    Optional<String> mark = includesPrivate ? Optional.empty() : solutionMark(file);
    if (mark.isPresent()) {
      folder.exclude(
          file, new Exclusion(mark.get(), /* isIncludable= */ false, Exclusion.Cause.PRIVATE));
      return new LinkTarget.Dead("private");
    }
    while (!names.add(name.toLowerCase(Locale.ROOT))) {
      name = IdAllocator.hash(folder.nameOf(file)) + "-" + name;
    }
    LinkTarget.Asset asset =
        new LinkTarget.Asset(
            name,
            () -> {
              folder.markUsed(file, SourceFolder.Use.ATTACHED);
              return Files.newInputStream(file);
            });
    assets.put(file, asset);
    return asset;
  }

  /// The image of a `data:` address.
  static LinkTarget embedded(String type, String base64) {
    try {
      byte[] bytes = Base64.getDecoder().decode(base64);
      return new LinkTarget.Asset(
          "image-" + UUID.nameUUIDFromBytes(bytes) + "." + type,
          () -> new ByteArrayInputStream(bytes));
    } catch (IllegalArgumentException _) {
      return new LinkTarget.Dead("bad-data");
    }
  }

  /// The marks are ASCII, so any file can be searched without knowing its type or encoding.
  private static Optional<String> solutionMark(Path file) throws IOException {
    if (LinkTarget.IMAGE_NAME.matcher(file.toString()).matches()) {
      return Optional.empty();
    }
    try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      return lines
          .flatMap(it -> MarkupConverter.SOLUTION.matcher(it).results())
          .findFirst()
          .map(MatchResult::group);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
