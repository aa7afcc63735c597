package dev.faultline.teaching.importer.report;

import dev.faultline.content.model.Language;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result of an import.
///
/// @param language the language of most lessons
/// @param assetCount the number of images and attachments that were copied
/// @param notices sorted by file and line
/// @param errorCount how many of the notices must be fixed before the content folder loads
/// @param files the outcome for each source file, sorted by name
public record ImportReport(
    Language language,
    List<WrittenLesson> lessons,
    int assetCount,
    List<ImportNotice> notices,
    int errorCount,
    List<ImportNotice> files) {
  private static final int MAX_UNGROUPED = 4;

  public ImportReport {
    lessons = List.copyOf(lessons);
    notices = List.copyOf(notices);
    files = List.copyOf(files);
  }

  /// A lesson that was written.
  ///
  /// @param file the path of its text below the content folder
  /// @param source the path of its note below the source folder
  public record WrittenLesson(String id, String title, String file, String source) {}

  /// A source file that became one or more lessons.
  ///
  /// @param mayBePrivate whether it has a mark of private text, or a rule that was not applied
  ///   seems to exclude it
  public record Page(String source, List<String> titles, boolean mayBePrivate) {}

  /// A line of the report that stands for several notices or files.
  ///
  /// @param details one line for each; empty for a single notice
  /// @param places the same in short
  public record Group(String summary, List<String> details, List<String> places) {}

  public ImportReport withFiles(List<ImportNotice> outcomes) {
    return new ImportReport(language, lessons, assetCount, notices, errorCount, outcomes);
  }

  /// The pages in reading order.
  public List<Page> pages() {
    Set<String> doubtful =
        notices.stream()
            .filter(ImportNotice::marksPrivate)
            .map(ImportNotice::file)
            .collect(Collectors.toSet());
    return grouped(lessons, WrittenLesson::source)
        .map(it ->
            new Page(
                it.getFirst().source,
                it.stream().map(WrittenLesson::title).toList(),
                doubtful.contains(it.getFirst().source)))
        .toList();
  }

  /// The source files by their outcome, starting with those that learners will see.
  public List<Group> fileGroups(Language reader) {
    List<String> shown = List.of("files.attached", "files.included", "files.imported");
    return grouped(files, ImportNotice::message)
        // The kinds in `shown` come first, in reverse order; the others have the index -1.
        .sorted(Comparator.comparingInt(it -> -shown.indexOf(it.getFirst().kind())))
        .map(group -> {
          List<String> names = group.stream().map(ImportNotice::file).toList();
          return new Group(
              ImportMessage.of(
                      "report.count", group.getFirst().message().text(reader), names.size())
                  .text(reader),
              names,
              names);
        })
        .toList();
  }

  /// The *cautions*, which warn that private text may have been imported, or else all other
  /// notices. A frequent kind of notice becomes one group, and follows the rare ones.
  public List<Group> noticeGroups(Language reader, boolean cautions) {
    List<Group> groups = new ArrayList<>();
    List<ImportNotice> rare = new ArrayList<>();
    for (List<ImportNotice> kind :
        grouped(
                notices.stream().filter(it -> it.isCaution() == cautions).toList(),
                ImportNotice::kind)
            .sorted(Comparator.comparingInt(List::size))
            .toList()) {
      if (kind.size() <= MAX_UNGROUPED) {
        rare.addAll(kind);
      } else {
        groups.add(
            new Group(
                ImportMessage.of("report.repeated", kind.size(), line(kind.subList(0, 1), reader))
                    .text(reader),
                lines(kind, reader),
                grouped(kind, ImportNotice::file)
                    .map(file ->
                        file.stream()
                            .map(it -> String.valueOf(it.line()))
                            .distinct()
                            .collect(Collectors.joining(",", file.getFirst().file() + ":", "")))
                    .toList()));
      }
    }
    rare.sort(Comparator.comparing(ImportNotice::file).thenComparingInt(ImportNotice::line));
    groups.addAll(
        0, lines(rare, reader).stream().map(it -> new Group(it, List.of(), List.of())).toList());
    return groups;
  }

  /// The notices as text, with one line for the same message about the same file.
  public List<String> noticeLines(Language reader) {
    return lines(
        notices.stream().sorted(Comparator.comparing(it -> !it.isCaution())).toList(), reader);
  }

  private static List<String> lines(List<ImportNotice> notices, Language reader) {
    return grouped(notices, it -> Map.entry(it.file(), it.message()))
        .map(it -> line(it, reader))
        .toList();
  }

  private static <T> Stream<List<T>> grouped(List<T> items, Function<T, Object> key) {
    return items.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream();
  }

  private static String line(List<ImportNotice> group, Language language) {
    ImportNotice first = group.getFirst();
    String others =
        group.stream()
            .skip(1)
            .map(it -> String.valueOf(it.line()))
            .collect(Collectors.joining(", "));
    return "%s:%d: %s%s"
        .formatted(
            first.file(),
            first.line(),
            first.message().text(language),
            others.isEmpty() ? "" : ImportMessage.of("cli.also", others).text(language));
  }
}
