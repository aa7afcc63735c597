package dev.faultline.testing.changed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Selects the tests for `./faultline test --changed`, and prints what it chose and why.
public final class ChangedTestsCommand {

  private static final int MAX_NAMES_PER_REASON = 6;

  private ChangedTestsCommand() {}

  /// Reads the file `changed-files` of a folder, whose paths end in NUL. Writes `changed-tests`
  /// there, with a source file on each line, and `changed-lessons`, with the value for
  /// [dev.faultline.testing.SelectedLessons].
  ///
  /// @param arguments the project's root, and that folder
  public static void main(String[] arguments) throws IOException {
    Project project = Project.read(Path.of(arguments[0]));
    Path folder = Path.of(arguments[1]);
    TestSelection selection = new TestSelection(project);
    Files.readString(folder.resolve("changed-files"))
        .replace('\0', '\n')
        .lines()
        .forEach(selection::add);

    Files.write(folder.resolve("changed-tests"), selection.reasons().keySet());
    Files.writeString(
        folder.resolve("changed-lessons"),
        selection.onlyLessons().stream().map(id -> id + "/").collect(Collectors.joining(",")));
    IO.println(
        "Selected %d of %d test classes:"
            .formatted(
                selection.reasons().size(),
                project.testsFrom(project.modules().getFirst()).size()));
    namesByReason(selection.reasons()).forEach(ChangedTestsCommand::printReason);
    if (!selection.onlyLessons().isEmpty()) {
      IO.println(
          "The long sweeps over the content check only: "
              + String.join(", ", selection.onlyLessons()));
    }
  }

  private static Map<String, List<String>> namesByReason(Map<String, String> reasons) {
    return reasons.entrySet().stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getValue,
                LinkedHashMap::new,
                Collectors.mapping(it -> TestSelection.name(it.getKey()), Collectors.toList())));
  }

  private static void printReason(String reason, List<String> tests) {
    String names = tests.stream().limit(MAX_NAMES_PER_REASON).collect(Collectors.joining(", "));
    String rest = tests.size() > MAX_NAMES_PER_REASON ? ", …" : "";
    IO.println("%5d because %s: %s%s".formatted(tests.size(), reason, names, rest));
  }
}
