package dev.faultline.teaching.importer.source;

import com.vladsch.flexmark.util.sequence.Escaping;
import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The folder that notes are imported from. Nothing outside it is read, and neither are hidden
/// files such as `.git` or `.env`.
///
/// It also records, for the import's report, which files are excluded and how each was used.
public final class SourceFolder {
  /// The hidden folders in which generators keep their configuration and images.
  public static final Pattern GENERATOR_FOLDER =
      Pattern.compile("(?<![^/])\\.(?:gitbook|vuepress|vitepress)/");

  /// A hidden name in a path, other than the generators' folders of images. The rest of their
  /// folders stays hidden, because a configuration can contain secrets.
  private static final Pattern HIDDEN =
      Pattern.compile("(?<![^/])\\.(?!(?:gitbook|vuepress/public)(?:/|$))");

  static final int MAX_FILES = 50_000;
  private static final int MAX_DEPTH = 32;

  /// A single note may lie in a home folder, so only the folders next to it are searched.
  private static final int DEPTH_BESIDE_FILE = 2;

  private final Path root;
  private final int depth;
  private final Map<Path, Exclusion> exclusions = new HashMap<>();
  private final Set<Path> skipped = new TreeSet<>();
  private final Map<Path, Use> uses = new HashMap<>();
  private @Nullable Map<String, List<Path>> byName;

  /// How a file was used, other than as a page. A later constant overrides an earlier one.
  public enum Use {
    CONFIGURATION,
    INCLUDED,
    TOO_LARGE,
    ATTACHED
  }

  private SourceFolder(Path root, int depth) {
    this.root = root;
    this.depth = depth;
  }

  /// The folder for `source`, which is the real path of a note or of a folder.
  public static SourceFolder of(Path source) {
    return Files.isDirectory(source)
        ? new SourceFolder(source, MAX_DEPTH)
        : new SourceFolder(source.resolveSibling("").normalize(), DEPTH_BESIDE_FILE);
  }

  public Path root() {
    return root;
  }

  /// The path of `file` below this folder, with `/` as the separator.
  public String nameOf(Path file) {
    return root.relativize(file).toString().replace(File.separatorChar, '/');
  }

  /// Marks a file, or all files in a folder, as not published.
  public void exclude(Path path, Exclusion exclusion) {
    exclusions.merge(path, exclusion, (first, second) -> first.isIncludable() ? second : first);
  }

  /// The strictest reason not to publish `file`, or the file that it is a symbolic link to.
  public Optional<Exclusion> exclusionOf(Path file) {
    try {
      return Stream.of(file, file.toRealPath())
          .flatMap(it -> Stream.iterate(it, Objects::nonNull, Path::getParent))
          .flatMap(it -> Stream.ofNullable(exclusions.get(it)))
          .min(Comparator.comparing(Exclusion::isIncludable));
    } catch (IOException e) {
      return Optional.of(new Exclusion(e.getClass().getSimpleName(), false));
    }
  }

  public void markUsed(Path file, Use use) {
    uses.merge(file, use, BinaryOperator.maxBy(Comparator.<Use>naturalOrder()));
  }

  public Map<Path, Use> uses() {
    return Collections.unmodifiableMap(uses);
  }

  /// False if the source is a single note in this folder.
  public boolean isWhole() {
    return depth == MAX_DEPTH;
  }

  /// The files and folders that [#files] has passed over, such as hidden ones.
  public List<Path> skipped() {
    return List.copyOf(skipped);
  }

  /// All visible files, in no particular order.
  public List<Path> files() throws IOException {
    return index().values().stream().flatMap(List::stream).toList();
  }

  /// The file or folder at `path` from the folder `base`, if it exists inside this folder.
  public Optional<Path> resolve(Path base, String path) {
    try {
      Path file = base.resolve(path).normalize();
      return isVisible(file) && isVisible(file.toRealPath()) ? Optional.of(file) : Optional.empty();
    } catch (InvalidPathException | IOException _) {
      return Optional.empty();
    }
  }

  /// The files with the same name as the last element of `path`, ignoring case. The first one has
  /// the longest end in common with `path`; among equals, it is the one nearest to `base`.
  public List<Path> named(Path base, String path) throws IOException {
    String wanted = "/" + fold(path);
    List<Path> found = index().getOrDefault(wanted.replaceFirst("(?s).*/", ""), List.of());
    return found.stream()
        .sorted(
            Comparator.comparingInt((Path file) -> -commonEnd("/" + fold(nameOf(file)), wanted))
                .thenComparingInt(file -> base.relativize(file).getNameCount())
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  /// The published file that can stand for `path`, which is elsewhere, because it has the same
  /// name. Of several different ones, only one whose folders also match better than the others' is
  /// taken.
  public Optional<Path> standIn(Path base, String path) throws IOException {
    List<Path> named = named(base, path).stream().filter(it -> exclusionOf(it).isEmpty()).toList();
    ToIntFunction<Path> likeness = it -> commonEnd("/" + fold(nameOf(it)), "/" + fold(path));
    for (Path other : named) {
      if (likeness.applyAsInt(other) == likeness.applyAsInt(named.getFirst())
          && Files.mismatch(named.getFirst(), other) >= 0) {
        return Optional.empty();
      }
    }
    return named.stream().findFirst();
  }

  /// Whether `path` from the folder `base` is in this folder, but is hidden or leads out of it.
  public boolean isHidden(Path base, String path) {
    try {
      Path file = base.resolve(path).normalize();
      return file.startsWith(root) && Files.exists(file) && resolve(base, path).isEmpty();
    } catch (InvalidPathException _) {
      return false;
    }
  }

  /// Whether the path of `file` ends with `path`, ignoring case.
  public boolean endsWith(Path file, String path) {
    return ("/" + fold(nameOf(file))).endsWith("/" + fold(path).replaceFirst("^\\./", ""));
  }

  /// Whether `file` may be read for its settings, although it may be hidden from links and
  /// includes.
  public boolean isConfiguration(Path file) {
    try {
      return Files.isRegularFile(file)
          && file.toRealPath().startsWith(root)
          && !HIDDEN
              .matcher(GENERATOR_FOLDER.matcher(nameOf(file.toRealPath())).replaceAll(""))
              .find();
    } catch (IOException _) {
      return false;
    }
  }

  /// The paths that `written` may stand for, the most literal first.
  public static List<String> spellings(String written) {
    return Stream.of(written, decode(Escaping.unescapeString(written)))
        .map(path ->
            path.replace('\\', '/').replaceFirst("^(file:(//)?|pathname://|@site(?=/))", ""))
        .distinct()
        .flatMap(path ->
            Stream.of(
                path,
                path.replaceFirst("(/|\\.html)?$", ".md"),
                path.replaceFirst("/?$", "/README.md"),
                path.replaceFirst("/?$", "/index.md"),
                path.replaceFirst("/?$", "/_index.md"),
                path + ".markdown",
                path.replaceFirst("(\\.html)?$", ".ipynb"),
                path.replaceFirst("(/|\\.html|\\.md)?$", ".mdx"),
                path.replaceFirst("/?$", "/index.mdx"),
                path.replaceFirst("index\\.(html|md)$", "README.md")))
        .toList();
  }

  public static String decode(String text) {
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      // A literal percent sign.
      return text;
    }
  }

  /// The number of trailing names that two paths share.
  private static int commonEnd(String first, String second) {
    List<String> left = List.of(first.split("/", -1)).reversed();
    List<String> right = List.of(second.split("/", -1)).reversed();
    int count = 0;
    while (count < Math.min(left.size(), right.size()) - 1
        && left.get(count).equals(right.get(count))) {
      count++;
    }
    return count;
  }

  /// Normalizes `name` for comparison: macOS stores accented names decomposed, and both it and
  /// Windows ignore case.
  private static String fold(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
  }

  private boolean isVisible(Path file) {
    return file.startsWith(root) && !HIDDEN.matcher(nameOf(file)).find();
  }

  private Map<String, List<Path>> index() throws IOException {
    if (byName == null) {
      byName = new HashMap<>();
      list(root, depth, byName, new int[] {MAX_FILES});
    }
    return byName;
  }

  /// @param budget how many more entries may be visited, shared by the recursive calls
  private void list(Path folder, int levels, Map<String, List<Path>> index, int[] budget)
      throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (budget[0]-- <= 0) {
          throw new IOException("more than " + MAX_FILES + " files in " + root);
        } else if (Files.isRegularFile(entry) && resolve(folder, name).isPresent()) {
          index.computeIfAbsent(fold(name), _ -> new ArrayList<>()).add(entry);
        } else if (levels > 1 && mayHoldNotes(entry)) {
          list(entry, levels - 1, index, budget);
        } else {
          skipped.add(entry);
        }
      }
    }
  }

  /// A folder with an outline is a content folder, such as the result of an earlier import.
  private boolean mayHoldNotes(Path folder) {
    return Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
        && Files.isReadable(folder)
        && isVisible(folder)
        && !folder.endsWith("node_modules")
        && !Files.exists(folder.resolve("outline.yaml"));
  }
}
