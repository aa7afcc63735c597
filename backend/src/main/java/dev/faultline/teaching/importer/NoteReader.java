package dev.faultline.teaching.importer;

import dev.faultline.content.parsing.source.DecodedText;
import dev.faultline.teaching.importer.markup.CommonMarkDifferences;
import dev.faultline.teaching.importer.markup.IncludeResolver;
import dev.faultline.teaching.importer.markup.MarkupConverter;
import dev.faultline.teaching.importer.markup.NoteBuffer;
import dev.faultline.teaching.importer.markup.TemplateContext;
import dev.faultline.teaching.importer.report.ImportException;
import dev.faultline.teaching.importer.report.ImportMessage;
import dev.faultline.teaching.importer.report.ImportNotice;
import dev.faultline.teaching.importer.source.Exclusion;
import dev.faultline.teaching.importer.source.NoteFile;
import dev.faultline.teaching.importer.source.NoteText;
import dev.faultline.teaching.importer.source.Notebook;
import dev.faultline.teaching.importer.source.SourceFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the *notes* of one import, which are the author's Markdown files and notebooks, and
/// converts their markup. A note that cannot be read is skipped with a notice.
final class NoteReader {

  private static final int MAX_TEXT_BYTES = 20 << 20;
  private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?(?:-->|\\z)");

  private final SourceFolder folder;
  private final List<ImportNotice> notices;
  private final IncludeResolver includes;

  NoteReader(SourceFolder folder, List<ImportNotice> notices) {
    this.folder = folder;
    this.notices = notices;
    includes = new IncludeResolver(folder);
  }

  /// Returns the notes that become lessons, in the order of `all`. Files that are excluded, empty
  /// or only included by others are left out with a notice.
  List<Note> read(List<NoteFile> all) throws IOException, ImportException {
    List<NoteFile> files =
        all.stream().filter(it -> folder.exclusionOf(it.path()).isEmpty()).toList();
    // If every file is excluded, the error gives the cause: an unreadable table of contents, or
    // else the rule that excludes the first file.
    if (files.isEmpty() && !all.isEmpty()) {
      Path first = all.getFirst().path();
      throw new ImportException(
          "source.unpublished",
          folder.nameOf(first),
          notices.stream()
              .filter(it -> it.message().key().equals("nav.unreadable"))
              .map(it -> it.file() + ": " + it.message().arguments().getFirst())
              .findFirst()
              .orElse(folder.exclusionOf(first).orElseThrow().rule()));
    }
    long bytes = 0;
    for (NoteFile file : files) {
      // Most of a notebook is output, so its text is counted when it has been read.
      bytes += NoteFile.isNotebook(file.path()) ? 0 : Files.size(file.path());
      requireWithinLimit(bytes);
    }
    List<Note> notes = new ArrayList<>();
    for (NoteFile file : files) {
      Optional<Note> note = Optional.empty();
      try {
        note = read(file);
      } catch (ImportException e) {
        if (files.size() == 1) {
          throw e;
        }
        report(file, "file.skipped");
        report(file, e.reason().key(), e.reason().arguments().toArray());
      }
      note.ifPresent(notes::add);
      // Count the text that includes have added.
      bytes += note.map(it -> it.syntax().text().length() - it.text().body().length()).orElse(0);
      requireWithinLimit(bytes);
    }
    notes.removeIf(note -> isPartial(note.file()));
    Set<Path> imported = notes.stream().map(it -> it.file().path()).collect(Collectors.toSet());
    for (NoteFile file : all) {
      Optional<Exclusion> exclusion = folder.exclusionOf(file.path());
      if (isPartial(file)) {
        report(file, "file.partial");
      } else if (exclusion.isPresent()) {
        report(file, "file." + exclusion.get().reason(), exclusion.get().rule());
      } else if (file.placement() == NoteFile.Placement.UNLISTED
          && imported.contains(file.path())) {
        report(file, "nav.unlisted");
      }
    }
    return notes;
  }

  private Optional<Note> read(NoteFile file) throws ImportException {
    String name = folder.nameOf(file.path());
    try {
      DecodedText saved = NoteText.read(file.path(), name);
      if (saved.isGuess()) {
        notices.add(
            new ImportNotice(name, 1, ImportMessage.of("text.encoding", saved.charset().name())));
      }
      String decoded =
          NoteText.cleaned(
              saved.text(),
              (line, code) ->
                  notices.add(
                      new ImportNotice(name, line, ImportMessage.of("text.control", code))));
      Optional<Notebook> notebook =
          NoteFile.isNotebook(file.path())
              ? Optional.of(Notebook.parse(decoded, name))
              : Optional.empty();
      NoteText text = notebook.map(Notebook::head).orElseGet(() -> NoteText.of(decoded));
      if (decoded.isBlank()) {
        report(file, "file.empty");
        return Optional.empty();
      } else if (text.draftSetting().isPresent()) {
        report(file, "file.draft", text.draftSetting().get().strip());
      } else {
        text.privateKeys().forEach(key -> report(file, "unknown.page", key));
      }
      NoteBuffer buffer = new NoteBuffer(name, text.body(), notices);
      if (notebook.isEmpty() && !file.site().isHugoOrJekyll()) {
        CommonMarkDifferences.report(buffer, decoded);
      }
      int firstNotice = notices.size();
      TemplateContext templates = new TemplateContext(folder, file.site(), text.fields());
      boolean isMyst =
          MarkupConverter.convertMyst(buffer, templates, file.path(), includes, notebook);
      MarkupConverter.convert(buffer, templates, file, includes);
      // A mark in an included file counts for the page that shows its text.
      List.copyOf(notices.subList(firstNotice, notices.size())).stream()
          .filter(it -> it.marksPrivate() && !it.file().equals(ImportMessage.printable(name)))
          .forEach(it -> notices.add(new ImportNotice(name, 1, it.message())));
      if (notebook.isEmpty()
          && !text.fields().entries().isEmpty()
          && COMMENT.matcher(buffer.syntax().text()).replaceAll("").isBlank()) {
        report(file, "file.no-text");
        return Optional.empty();
      } else if (Stream.of("hero", "heroText", "features")
          .anyMatch(it -> text.fields().get(it).isPresent())) {
        report(file, "file.home");
      }
      return Optional.of(new Note(file, text, buffer, isMyst));
    } catch (IOException | StackOverflowError e) {
      // The Markdown parser is recursive, so thousands of levels of nesting exhaust the stack.
      throw new ImportException("file.unreadable", name, e.getClass().getSimpleName());
    }
  }

  /// Whether the file exists only to be included. Docusaurus marks such files with an underscore.
  private boolean isPartial(NoteFile file) {
    return includes.wasIncluded(file.path())
        && (file.placement() == NoteFile.Placement.UNLISTED
            || ("/" + folder.nameOf(file.path())).contains("/_"));
  }

  private void report(NoteFile file, String key, Object... arguments) {
    notices.add(new ImportNotice(folder.nameOf(file.path()), 1, ImportMessage.of(key, arguments)));
  }

  private static void requireWithinLimit(long bytes) throws ImportException {
    if (bytes > MAX_TEXT_BYTES) {
      throw new ImportException("limit.text", MAX_TEXT_BYTES >> 20);
    }
  }
}
