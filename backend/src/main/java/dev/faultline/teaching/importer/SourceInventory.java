package dev.faultline.teaching.importer;

import dev.faultline.teaching.importer.report.ImportMessage;
import dev.faultline.teaching.importer.report.ImportNotice;
import dev.faultline.teaching.importer.report.ImportReport;
import dev.faultline.teaching.importer.source.SourceFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Lists every file of an imported folder for the import report, with what became of it: it was
/// imported, attached, or left out for a stated reason.
final class SourceInventory {

  /// The notices that explain why a note has no lesson, with the reason that each stands for.
  private static final Map<String, String> REASONS =
      Map.of(
          "file.skipped",
          "unreadable",
          "file.empty",
          "empty",
          "file.no-text",
          "empty",
          "nav.outside",
          "outside",
          "file.not-markdown",
          "format");

  /// A document in a format that is not imported, such as `intro.rst` or `notes.docx`.
  private static final String OTHER_FORMAT = "(?i).*\\.(ipynb|[qr]md|rst|adoc|org|tex|docx?|html?)";

  private SourceInventory() {}

  /// Returns one notice for each file, sorted by name. If only a single note was imported, just the
  /// files that it uses are listed. A skipped folder gets one notice.
  static List<ImportNotice> of(SourceFolder folder, ImportReport report) throws IOException {
    Map<String, String> reasonsByFile = new HashMap<>();
    report
        .notices()
        .forEach(
            it -> reasonsByFile.computeIfAbsent(it.file(), _ -> REASONS.get(it.message().key())));
    Set<String> imported =
        report.lessons().stream()
            .map(ImportReport.WrittenLesson::source)
            .collect(Collectors.toSet());
    // Each later step overwrites the earlier ones: left out, then used, then imported.
    Map<String, ImportMessage> files = new TreeMap<>();
    if (folder.isWhole()) {
      for (Path file : folder.files()) {
        String name = folder.nameOf(file);
        String reason = name.matches(OTHER_FORMAT) ? "format" : "unused";
        files.put(
            name,
            folder
                .exclusionOf(file)
                .filter(_ -> !reasonsByFile.containsKey(name))
                .map(it -> ImportMessage.of("files." + it.reason(), it.rule()))
                .orElse(ImportMessage.of("files." + reasonsByFile.getOrDefault(name, reason))));
      }
      for (Path path : folder.skipped()) {
        files.put(
            folder.nameOf(path) + (Files.isDirectory(path) ? "/" : ""),
            ImportMessage.of(
                String.valueOf(path.getFileName()).startsWith(".")
                    ? "files.hidden"
                    : "files.skipped"));
      }
    }
    folder
        .uses()
        .forEach((file, use) ->
            files.put(
                folder.nameOf(file),
                ImportMessage.of("files." + use.name().toLowerCase(Locale.ROOT))));
    imported.forEach(name -> files.put(name, ImportMessage.of("files.imported")));
    return files.entrySet().stream()
        .map(it -> new ImportNotice(it.getKey(), 1, it.getValue()))
        .toList();
  }
}
