package dev.faultline.teaching.authoring.edit;

import dev.faultline.content.model.Language;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.teaching.authoring.store.ContentCheckout;
import dev.faultline.teaching.authoring.store.ContentLimits;
import dev.faultline.teaching.authoring.store.ContentTree;
import dev.faultline.teaching.authoring.store.CourseContentStore;
import dev.faultline.teaching.authoring.store.DraftFolder;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.importer.ImportDestination;
import dev.faultline.teaching.importer.ImportOptions;
import dev.faultline.teaching.importer.NotesImporter;
import dev.faultline.teaching.importer.report.ImportException;
import dev.faultline.teaching.importer.report.ImportReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Takes an uploaded file: a content folder replaces the draft, and notes are imported into it.
@Service
public final class ContentUploadService {

  private final CourseContentStore store;
  private final BuiltInContent builtIn;

  /// The result of an upload.
  ///
  /// @param notices what the import wants the author to look at
  /// @param replaced the draft's files that a content folder changed or removed
  /// @param report null for a content folder
  public record UploadResult(
      List<String> notices, List<String> replaced, @Nullable Report report) {}

  /// The report of an import, in the author's language.
  ///
  /// @param isStored false if the author has yet to confirm the pages
  public record Report(
      boolean isStored,
      List<ImportReport.Group> cautions,
      List<ImportReport.Page> pages,
      List<ImportReport.Group> notices,
      List<ImportReport.Group> files) {}

  /// The parameters of an upload.
  ///
  /// @param name of a Markdown file, a notebook or a zip file
  /// @param shown the hash of the draft that the author's page showed
  /// @param pages for notes: `list` to get only the report; then a `1` or `0` for each of its
  ///   pages, to import or omit it. If empty, those that do not look private are imported. A single
  ///   note is listed only if it looks private, and is otherwise imported immediately
  public record Upload(String name, String shown, String pages) {}

  ContentUploadService(CourseContentStore store, BuiltInContent builtIn) {
    this.store = store;
    this.builtIn = builtIn;
  }

  /// Applies an upload to the draft.
  public UploadResult upload(
      CourseMember author, Upload upload, byte[] content, Language language) {
    String name = upload.name();
    if (!upload.pages().matches("list|[01]*")) {
      throw RequestRefusedException.choice("pages", upload.pages(), List.of("list", "101…"));
    }
    if (!name.matches("(?i)[^/]+\\.(zip|mdx?|markdown|ipynb)")) {
      throw RequestRefusedException.field(
          "file", "content-upload-type", RequestRefusedException.abbreviate(name));
    }
    boolean isZip = name.toLowerCase(Locale.ROOT).endsWith(".zip");
    Optional<NotesArchive> archive = isZip ? NotesArchive.of(content) : Optional.empty();
    if (isZip && archive.isEmpty()) {
      // The zip holds no notes, so it is read as a content folder, which replaces the draft.
      Map<String, byte[]> files = CourseArchive.read(name, content);
      return store.edit(
          author,
          draft -> {
            ContentTree before = draft.tree();
            draft.reset(ContentTree.EMPTY, upload.shown());
            files.forEach(draft::write);
            return new UploadResult(
                List.of(),
                draft.tree().changesFrom(before).stream()
                    .filter(before.files().keySet()::contains)
                    .toList(),
                null);
          });
    }
    try (ContentCheckout notes = new ContentCheckout()) {
      // The notes' folder is named after the zip file, unless that name consists of dots.
      Path source =
          archive.isPresent()
              ? archive
                  .get()
                  .unpack(
                      notes.root(),
                      name.substring(0, name.lastIndexOf('.')).replaceFirst("^\\.+$", "notes"))
              : Files.write(NotesArchive.resolve(notes.root(), name), content);
      return store.edit(
          author, draft -> importInto(draft, source, upload.pages(), isZip, language));
    } catch (FileSystemException | InvalidPathException _) {
      throw RequestRefusedException.field("file", "content-zip", name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private UploadResult importInto(
      DraftFolder draft, Path source, String pages, boolean isZip, Language language) {
    Set<Integer> omitted =
        IntStream.range(0, pages.length())
            .filter(it -> pages.charAt(it) == '0')
            .boxed()
            .collect(Collectors.toSet());
    try (ContentCheckout target = new ContentCheckout()) {
      if (draft.has(CourseOutlineEditor.FILE)) {
        Files.writeString(
            target.root().resolve(CourseOutlineEditor.FILE), draft.text(CourseOutlineEditor.FILE));
      }
      try {
        NotesImporter importer =
            new NotesImporter(
                builtIn.root(),
                ImportOptions.defaults(),
                new ImportDestination(
                    ContentLimits::maxBytes,
                    /* showsOutlineTitles= */ false,
                    Optional.of(builtIn.site())));
        ImportReport report =
            pages.isEmpty()
                ? importer.importInto(source, target.root())
                : importer.importChosen(source, target.root(), omitted);
        boolean isStored =
            !pages.equals("list") || !(isZip || report.pages().getFirst().mayBePrivate());
        BuiltInContent.filesOf(target.root())
            .forEach((path, content) -> {
              if (draft.has(path) && !path.equals(CourseOutlineEditor.FILE)) {
                throw RequestRefusedException.field("file", "content-clash", path, path);
              }
              if (isStored) {
                draft.write(path, content);
              }
            });
        return new UploadResult(
            report.noticeLines(language),
            List.of(),
            new Report(
                isStored,
                report.noticeGroups(language, /* cautions= */ true),
                report.pages(),
                report.noticeGroups(language, /* cautions= */ false),
                report.fileGroups(language)));
      } catch (ImportException e) {
        // The message must not show the paths of the server's temporary folders.
        String reason =
            e.text(language)
                .replace(target.root().toString(), CourseOutlineEditor.FILE)
                .replace(source.getParent() + "/", "");
        throw RequestRefusedException.field("file", "content-import", reason);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
