package dev.faultline.teaching.importer;

import dev.faultline.teaching.importer.markup.MystInlines;
import dev.faultline.teaching.importer.source.Exclusion;
import dev.faultline.teaching.importer.source.NoteFile;
import dev.faultline.teaching.importer.source.SiteLayout;
import dev.faultline.teaching.importer.source.SourceFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/// Finds what links point to, among the imported lessons and the files of the source folder.
final class LinkTargetFinder {
  private static final Pattern EXTERNAL =
      Pattern.compile("(?i)(?:https?://|//[^/]|mailto:|lesson:|exercise:|term:).*");

  /// An address such as `ftp://…` or `tel:…`. A drive letter is not a scheme.
  private static final Pattern OTHER_SCHEME =
      Pattern.compile("(?i)(?!file:|pathname:)[a-z][a-z0-9+-]++:.*");

  private static final Pattern DATA =
      Pattern.compile("data:image/(png|jpeg|gif|webp|svg)(?:\\+xml)?;base64,(.*)");

  private final SourceFolder folder;
  private final AssetCollector assets;

  /// The notes by the address that their front matter gives them, from the root of their site.
  private final Map<String, Path> notesByAddress = new HashMap<>();

  /// The lessons of each note, by the line at which they start.
  private final Map<Path, NavigableMap<Integer, DraftLesson>> lessonsByFile = new HashMap<>();

  /// The notes by their book and a label, since a label of MyST is valid in the whole book.
  private final Map<Map.Entry<Path, String>, Path> notesByLabel = new HashMap<>();

  LinkTargetFinder(SourceFolder folder, AssetCollector assets, List<DraftLesson> lessons) {
    this.folder = folder;
    this.assets = assets;
    for (DraftLesson lesson : lessons) {
      lessonsByFile
          .computeIfAbsent(lesson.note().file().path(), _ -> new TreeMap<>())
          .put(lesson.section().from(), lesson);
      NoteFile file = lesson.note().file();
      lesson
          .note()
          .labels()
          .forEach(
              it -> notesByLabel.putIfAbsent(Map.entry(file.site().project(), it), file.path()));
      for (String key : List.of("permalink", "slug", "id")) {
        String value = lesson.note().text().fields().text(key);
        notesByAddress.putIfAbsent(address(file, value), file.path());
      }
    }
  }

  /// A destination as it is written in a note.
  ///
  /// @param line its index in the note, from 0
  /// @param isWikiLink whether it may name a file anywhere in the folder, as in Obsidian
  record Destination(Note note, int line, String text, boolean isWikiLink, boolean isImage) {}

  DraftLesson lessonAt(Note note, int line) {
    return Objects.requireNonNull(lessonsByFile.get(note.file().path()))
        .floorEntry(line)
        .getValue();
  }

  /// Returns the target of `link`: an external address, a place in a lesson, a file to copy, or a
  /// dead link with its reason. It adds notices about doubtful links, and marks a target heading as
  /// linked.
  LinkTarget find(Destination link) throws IOException {
    if (!link.isWikiLink && EXTERNAL.matcher(link.text).matches()) {
      return link.isImage ? hostedImage(link) : new LinkTarget.External();
    }
    Matcher data = DATA.matcher(link.text);
    if (data.matches()) {
      return AssetCollector.embedded(data.group(1), data.group(2));
    }
    // A wiki link may list several headings, of which the last one is the target.
    String fragment =
        link.text.contains("#") ? SourceFolder.decode(link.text.replaceFirst(".*#", "")) : "";
    String path = link.text.replaceFirst(link.isWikiLink ? "#.*" : "[#?].*", "").strip();
    Optional<Path> file = path.isEmpty() ? Optional.of(link.note.file().path()) : file(link, path);
    if (link.note.isMyst()
        && (path.isEmpty()
            ? link.note.lineOfAnchor(fragment).isEmpty()
            : file.isEmpty() || link.text.matches("[^./#]+"))) {
      // In MyST, an anchor that this note lacks, a missing file or a bare word may be a label that
      // is defined elsewhere in the book.
      String label = MystInlines.id(path.isEmpty() ? fragment : SourceFolder.decode(path));
      Path labelled = notesByLabel.get(Map.entry(link.note.file().site().project(), label));
      if (labelled != null) {
        file = Optional.of(labelled);
        fragment = label;
      } else if (path.isEmpty() && !fragment.isEmpty()) {
        return new LinkTarget.Dead("no-label");
      }
    }
    if (file.isEmpty()) {
      return new LinkTarget.Dead(whyNotFound(link, path));
    }
    Optional<Exclusion> exclusion = folder.exclusionOf(file.get());
    if (exclusion.isPresent()) {
      return new LinkTarget.Dead(
          switch (exclusion.get().cause()) {
            case UNPUBLISHED -> "unpublished";
            case DESELECTED -> "skipped";
            case PRIVATE, BESIDE -> "private";
          });
    }
    NavigableMap<Integer, DraftLesson> lessons = lessonsByFile.get(file.get());
    // The file did not become a lesson. A link to a page is then dead; any other file is copied.
    if (lessons == null) {
      if (link.note.isMyst() ? NoteFile.isPage(file.get()) : NoteFile.isMarkdown(file.get())) {
        return new LinkTarget.Dead(folder.isWhole() ? "skipped" : "note");
      }
      LinkTarget asset = assets.of(file.get());
      if (asset instanceof LinkTarget.Asset
          && file.get().toString().matches("(?i).*\\.(ipynb|[qr]md|rst)")) {
        link.note.report(link.line, "unknown.attachment", link.text);
      }
      return asset;
    }
    return placeInNote(link, lessons.firstEntry().getValue(), fragment);
  }

  /// A lesson shows no image of another site. Authors who use an image host often keep the same
  /// files beside their notes, so a file of that name takes the image's place.
  private LinkTarget hostedImage(Destination link) throws IOException {
    String path = SourceFolder.decode(link.text.replaceFirst("[#?].*", ""));
    Optional<Path> copy =
        LinkTarget.IMAGE_NAME.matcher(path).matches()
            ? folder.standIn(link.note.file().path().resolveSibling(""), path)
            : Optional.empty();
    if (copy.isEmpty()) {
      return new LinkTarget.External();
    }
    LinkTarget target = assets.of(copy.get());
    if (target instanceof LinkTarget.Asset) {
      link.note.report(link.line, "image.hosted", link.text, folder.nameOf(copy.get()));
      return target;
    }
    return new LinkTarget.External();
  }

  /// The reason why `path` names no file that can be imported.
  private String whyNotFound(Destination link, String path) throws IOException {
    Path base = link.note.file().path().resolveSibling("").normalize();
    String decoded = SourceFolder.spellings(SourceFolder.decode(path)).getFirst();
    if (!link.isWikiLink && OTHER_SCHEME.matcher(path).matches()) {
      return path.startsWith("data:") ? "bad-data" : "scheme";
    } else if (folder.resolve(base, decoded).filter(Files::isDirectory).isPresent()) {
      return "folder";
    } else if (folder.isHidden(base, decoded)) {
      return "hidden";
    }
    return !decoded.matches("(?i).*\\.md") && folder.named(base, decoded).size() > 1
        ? "ambiguous"
        : "missing";
  }

  /// Returns the place that `fragment` names in the note whose first lesson is `first`. The
  /// fragment names a line of the note, and that line decides which of its lessons is the target.
  private LinkTarget placeInNote(Destination link, DraftLesson first, String fragment) {
    Optional<Integer> line =
        fragment.isEmpty()
            ? Optional.of(0)
            : first
                .note()
                .lineOfAnchor(
                    first.note().labels().contains(MystInlines.id(fragment))
                        ? MystInlines.id(fragment)
                        : fragment);
    if (line.isEmpty()) {
      link.note.report(link.line, "link.no-heading", link.text);
      return new LinkTarget.InLesson(first, "");
    }
    DraftLesson lesson = lessonAt(first.note(), line.get());
    return new LinkTarget.InLesson(lesson, lesson.linkTo(line.get()));
  }

  /// Returns the file that the path `written` names. It tries the site's addresses and exact paths
  /// first, and then searches the whole folder for a file of that name.
  private Optional<Path> file(Destination link, String written) throws IOException {
    Path base = link.note.file().path().resolveSibling("").normalize();
    List<String> paths = SourceFolder.spellings(written);
    SiteLayout site = link.note.file().site();
    Optional<Path> exact =
        site.addresses()
            .find(link.note.file().path(), written)
            .or(() -> exact(link.note.file(), written));
    // An address may begin with the site's base path, such as /docs.
    if (exact.isEmpty()
        && !site.isHugoOrJekyll()
        && written.matches("/[^/]+/.+")
        && link.note.file().placement() != NoteFile.Placement.BY_FOLDER) {
      exact = exact(link.note.file(), written.substring(written.indexOf('/', 1)));
    }
    if (exact.isPresent()) {
      return exact;
    }
    for (String path : paths) {
      List<Path> named = folder.named(base, path);
      if (!named.isEmpty() && folder.endsWith(named.getFirst(), path)) {
        return Optional.of(named.getFirst());
      }
      // Typically a path on the computer where the notes were written.
      Optional<Path> moved = folder.standIn(base, path).filter(it -> !NoteFile.isMarkdown(it));
      if (moved.isPresent()) {
        link.note.report(link.line, "link.relocated", written, folder.nameOf(moved.get()));
        return moved;
      }
    }
    return Optional.empty();
  }

  /// Resolves `written` against the note's folder, then against the roots of the site and of the
  /// source, and finally as an address from a note's front matter.
  private Optional<Path> exact(NoteFile from, String written) {
    List<Path> roots =
        Stream.concat(from.site().roots().stream(), Stream.of(folder.root())).toList();
    return SourceFolder.spellings(written).stream()
        .flatMap(path ->
            Stream.concat(
                folder.resolve(from.path().resolveSibling(""), path).stream(),
                roots.stream()
                    .flatMap(root -> folder.resolve(root, path.replaceFirst("^/+", "")).stream())))
        .filter(Files::isRegularFile)
        .findFirst()
        .or(() -> Optional.ofNullable(notesByAddress.get(address(from, written))));
  }

  /// Resolves `path` against the page `from`, to an address that is unique among sites.
  private static String address(NoteFile from, String path) {
    Path pages = from.site().pages();
    String absolute =
        path.startsWith("/") ? path : "/" + NoteFile.documentId(pages, from.path(), path);
    return pages + StringUtils.cleanPath(absolute).replaceFirst("(/|\\.html)$", "");
  }
}
