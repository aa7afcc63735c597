package dev.faultline.teaching.importer;

import dev.faultline.teaching.importer.markup.NoteLanguage;
import dev.faultline.teaching.importer.navigation.NoteOrder;
import dev.faultline.teaching.importer.report.ImportException;
import dev.faultline.teaching.importer.report.ImportMessage;
import dev.faultline.teaching.importer.report.ImportNotice;
import dev.faultline.teaching.importer.report.ImportReport;
import dev.faultline.teaching.importer.source.Exclusion;
import dev.faultline.teaching.importer.source.NoteFile;
import dev.faultline.teaching.importer.source.SourceFolder;
import dev.faultline.teaching.scaffold.ScaffoldException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Imports a Markdown file, or a folder of them, into a content folder. It prints nothing, and it
/// either adds all the lessons or leaves the content folder unchanged.
public final class NotesImporter {
  static final int MAX_LESSONS = 2_000;

  private static final Pattern PREFIX = Pattern.compile("(?=.{1,20}$)[a-z][a-z0-9]*(-[a-z0-9]+)*");

  private final Path builtIn;
  private final ImportOptions options;
  private final ImportDestination destination;

  /// @param builtIn the folder of the built-in lessons, whose ids are avoided
  public NotesImporter(Path builtIn, ImportOptions options) {
    this(builtIn, options, ImportDestination.FOLDER);
  }

  public NotesImporter(Path builtIn, ImportOptions options, ImportDestination destination) {
    this.destination = destination;
    this.builtIn = builtIn;
    this.options = options;
  }

  /// Adds the notes in `source` to the folder `content`, which is created if necessary. Pages that
  /// look private are left out, unless the options include them.
  public ImportReport importInto(Path source, Path content) throws ImportException {
    return importInto(
        source,
        content,
        (pages, notices) -> options.includesPrivate() ? Map.of() : privatePages(pages, notices));
  }

  /// Imports the pages that the author has chosen from a list: all but the `omitted` ones. The
  /// files that only those use are left out too.
  ///
  /// @param omitted indexes in [ImportReport#pages] of an import of the same source that omits none
  public ImportReport importChosen(Path source, Path content, Set<Integer> omitted)
      throws ImportException {
    return importInto(
        source,
        content,
        (pages, _) ->
            omitted.stream()
                .filter(it -> it < pages.size())
                .collect(
                    Collectors.toMap(
                        it -> pages.get(it).file().path(), _ -> Exclusion.DESELECTED)));
  }

  /// Those of `pages` that one of `notices` marks as private, by their path.
  private static Map<Path, Exclusion> privatePages(List<Note> pages, List<ImportNotice> notices) {
    Map<String, Exclusion> marks = new HashMap<>();
    for (ImportNotice notice : notices) {
      if (notice.marksPrivate()) {
        Exclusion.Cause cause =
            notice.kind().equals("unknown.page-outside")
                ? Exclusion.Cause.BESIDE
                : Exclusion.Cause.PRIVATE;
        String mark = String.valueOf(notice.message().arguments().getFirst());
        marks.putIfAbsent(notice.file(), new Exclusion(mark, /* isIncludable= */ false, cause));
      }
    }
    Map<Path, Exclusion> found = new HashMap<>();
    pages.forEach(it ->
        found.computeIfAbsent(
            it.file().path(), _ -> marks.get(ImportMessage.printable(it.name()))));
    return found;
  }

  /// @param omissions chooses the pages to leave out, given all pages and the notices about them
  private ImportReport importInto(
      Path source,
      Path content,
      BiFunction<List<Note>, List<ImportNotice>, Map<Path, Exclusion>> omissions)
      throws ImportException {
    if (!PREFIX.matcher(options.prefix()).matches()) {
      throw new ImportException("prefix.invalid", options.prefix());
    } else if (!Files.exists(source)) {
      throw new ImportException("source.missing", source);
    } else if (Files.exists(source.resolve(ImportWriter.OUTLINE))) {
      throw new ImportException("source.content-folder", source);
    } else if (!Files.isDirectory(source)
        && !(Files.isRegularFile(source) && NoteFile.isPage(source))) {
      throw new ImportException("source.not-markdown", source);
    }
    try {
      ImportWriter writer = new ImportWriter(builtIn, content, destination);
      List<ImportNotice> notices = new ArrayList<>();
      Path real = source.toRealPath();
      SourceFolder folder = SourceFolder.of(real);
      List<Note> notes = read(folder, real, notices);
      Set<Path> pages = notes.stream().map(it -> it.file().path()).collect(Collectors.toSet());
      Map<Path, Exclusion> omitted = omissions.apply(notes, notices);
      if (!omitted.isEmpty()) {
        requireAPage(notes, omitted);
        // The source is read again, so that no other page includes an omitted one or links to it.
        folder = SourceFolder.of(real);
        omitted.forEach(folder::exclude);
        notices.clear();
        // A file that only an omitted page includes must not become a page in its place.
        notes = new ArrayList<>(read(folder, real, notices));
        for (Note included :
            notes.stream().filter(it -> !pages.contains(it.file().path())).toList()) {
          notes.remove(included);
          notices.removeIf(it -> it.file().equals(included.name()));
        }
      }
      List<ImportedLesson> lessons = convert(folder, notes, pages.size() > 1, writer.lessonIds());
      if (lessons.isEmpty()) {
        throw new ImportException("source.empty", source);
      }
      ImportReport report = writer.write(parts(lessons, writer.builtInPartIds()), notices);
      return report.withFiles(SourceInventory.of(folder, report));
    } catch (IOException e) {
      throw new ImportException("failed", e);
    } catch (ScaffoldException e) {
      throw new ImportException("failed", String.valueOf(e.getMessage()));
    }
  }

  /// Refuses an import whose pages all look private, and says how to get them.
  private static void requireAPage(List<Note> pages, Map<Path, Exclusion> omitted)
      throws ImportException {
    Exclusion first = omitted.get(pages.getFirst().file().path());
    if (omitted.size() == pages.size()
        && first != null
        && first.cause() != Exclusion.Cause.DESELECTED) {
      throw new ImportException("source.private", pages.getFirst().name(), first.rule());
    }
  }

  private static List<Note> read(SourceFolder folder, Path source, List<ImportNotice> notices)
      throws IOException, ImportException {
    return new NoteReader(folder, notices).read(NoteOrder.read(folder, source, notices));
  }

  private List<ImportedLesson> convert(
      SourceFolder folder, List<Note> notes, boolean hasSeveralPages, List<String> takenIds)
      throws IOException, ImportException {
    int longBytes =
        hasSeveralPages
            ? NoteSplitter.LONG_FILE_IN_FOLDER_BYTES
            : NoteSplitter.LONG_SINGLE_FILE_BYTES;
    IdAllocator ids = new IdAllocator(takenIds);
    List<DraftLesson> drafts = new ArrayList<>();
    for (Note note : notes) {
      if (options.language().isEmpty() && NoteLanguage.isOther(note.syntax().prose())) {
        note.report(0, "file.language");
      }
      NoteSplitter splitter = new NoteSplitter(note, !destination.showsOutlineTitles());
      int level = options.splitLevel().orElseGet(() -> splitter.defaultLevel(longBytes));
      // The rest of the limit is for the last block, rewritten links and footnotes.
      List<NoteSection> sections =
          splitter.split(level).stream()
              .flatMap(it -> splitter.limit(it, destination.maxLessonBytes() * 3 / 4).stream())
              .toList();
      for (NoteSection section : sections) {
        String id = ids.allocate(options.prefix(), section.name(), note.name());
        drafts.add(new DraftLesson(note, section, id));
        if (drafts.size() > MAX_LESSONS) {
          throw new ImportException("limit.lessons", MAX_LESSONS);
        }
      }
    }
    // All links come first, because a link gives an id to the heading that it points to.
    LinkTargetFinder finder =
        new LinkTargetFinder(
            folder,
            new AssetCollector(folder, destination.maxBytes(), options.includesPrivate()),
            drafts);
    Map<Note, RewrittenNote> rewritten = new HashMap<>();
    for (DraftLesson draft : drafts) {
      if (!rewritten.containsKey(draft.note())) {
        rewritten.put(draft.note(), new LinkRewriter(draft.note(), finder).rewrite());
      }
    }
    return drafts.stream()
        .map(draft ->
            ImportedLesson.of(
                draft,
                Objects.requireNonNull(rewritten.get(draft.note())),
                options.language().orElse(draft.note().language())))
        .toList();
  }

  /// Consecutive lessons with the same part title form a part.
  private List<ImportedPart> parts(List<ImportedLesson> lessons, List<String> takenIds) {
    IdAllocator ids = new IdAllocator(takenIds);
    List<ImportedPart> parts = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= lessons.size(); to++) {
      String title = lessons.get(from).part();
      if (to == lessons.size() || !lessons.get(to).part().equals(title)) {
        String id = ids.allocate(options.prefix(), title, lessons.get(from).sourceFile());
        parts.add(new ImportedPart(id, title, lessons.subList(from, to)));
        from = to;
      }
    }
    return parts;
  }
}
