package dev.faultline.cli;

import dev.faultline.content.model.Language;
import dev.faultline.teaching.importer.ImportOptions;
import dev.faultline.teaching.importer.NotesImporter;
import dev.faultline.teaching.importer.report.ImportException;
import dev.faultline.teaching.importer.report.ImportMessage;
import dev.faultline.teaching.importer.report.ImportReport;
import dev.faultline.teaching.scaffold.ShellQuoting;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/// `import`: converts existing Markdown notes into lessons and lists what needs attention.
final class ImportCommand {
  private static final CommandArguments.Options OPTIONS =
      new CommandArguments.Options(
          Set.of("--content", "--split", "--lang", "--prefix"), Set.of("--include-private"));

  private final CommandOutput console;

  ImportCommand(CommandOutput console) {
    this.console = console;
  }

  int run(List<String> args) throws UsageException {
    CommandArguments arguments = CommandArguments.parse(args, OPTIONS);
    if (arguments.positional().size() != 1 || arguments.value("--content").isEmpty()) {
      throw new UsageException(
          "import needs one file or folder of notes and a content folder to write to, such as:"
              + " import notes.md --content ../mine");
    }
    ImportOptions options =
        new ImportOptions(
            splitLevel(arguments),
            arguments.value("--lang").isEmpty()
                ? Optional.empty()
                : Optional.of(arguments.language()),
            arguments.value("--prefix").orElse(ImportOptions.DEFAULT_PREFIX),
            arguments.has("--include-private"));
    Path content = Path.of(arguments.value("--content").get());
    try {
      ImportReport report =
          new NotesImporter(InstallationPaths.content(), options)
              .importInto(Path.of(arguments.positional().getFirst()), content);
      print(report, content);
      return report.errorCount() == 0 ? ExitCode.OK : ExitCode.FAILED;
    } catch (ImportException e) {
      throw new UsageException(e.text(arguments.language()));
    }
  }

  private static OptionalInt splitLevel(CommandArguments arguments) throws UsageException {
    Optional<String> value = arguments.value("--split");
    if (value.isEmpty()) {
      return OptionalInt.empty();
    } else if (!value.get().matches("[1-6]|none")) {
      throw new UsageException(
          "--split '" + value.get() + "' is neither a heading level from 1 to 6 nor 'none'");
    }
    return OptionalInt.of(
        value.get().equals("none") ? ImportOptions.NO_SPLIT : Integer.parseInt(value.get()));
  }

  private void print(ImportReport report, Path content) {
    Language language = report.language();
    PrintStream out = console.out();
    List<ImportReport.Group> cautions = report.noticeGroups(language, /* cautions= */ true);
    printGroups("cli.cautions", cautions, language);
    for (ImportReport.WrittenLesson lesson : report.lessons()) {
      out.println(
          ImportMessage.of("cli.wrote", content.resolve(lesson.file()), lesson.title())
              .text(language));
    }
    out.println();
    printGroups("cli.files", report.fileGroups(language), language);
    // A group without details is a single notice. Those come last, where they stay on the screen.
    Map<Boolean, List<ImportReport.Group>> byIsSingle =
        report.noticeGroups(language, /* cautions= */ false).stream()
            .collect(Collectors.partitioningBy(it -> it.details().isEmpty()));
    printGroups("cli.repeated", byIsSingle.getOrDefault(false, List.of()), language);
    printGroups("cli.attention", byIsSingle.getOrDefault(true, List.of()), language);
    if (!cautions.isEmpty()) {
      out.println(ImportMessage.of("cli.see-cautions").text(language));
    }
    out.println(
        ImportMessage.of(
                "cli.summary", report.lessons().size(), report.assetCount(), report.errorCount())
            .text(language));
    out.println(
        ImportMessage.of(
                report.errorCount() == 0 ? "cli.serve" : "cli.check",
                ShellQuoting.of(content),
                "/" + language.code() + "/lessons/" + report.lessons().getFirst().id())
            .text(language));
  }

  private void printGroups(String heading, List<ImportReport.Group> groups, Language language) {
    if (groups.isEmpty()) {
      return;
    }
    console.out().println(ImportMessage.of(heading).text(language));
    for (ImportReport.Group group : groups) {
      console.out().println(group.summary());
      if (!group.places().isEmpty()) {
        console.out().println("    " + String.join("  ", group.places()));
      }
    }
    console.out().println();
  }
}
