package dev.faultline.bench;

import dev.faultline.cli.CommandArguments;
import dev.faultline.cli.CommandContentLoader;
import dev.faultline.cli.CommandOutput;
import dev.faultline.cli.ExerciseSelector;
import dev.faultline.cli.ExitCode;
import dev.faultline.cli.InstallationPaths;
import dev.faultline.cli.UsageException;
import dev.faultline.content.ContentFolders;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.model.Exercise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `./faultline bench`: the benchmarks of `docs/benchmarks.md`. The results of the default set are
/// also written there.
public final class BenchCommand {

  private static final CommandArguments.Options OPTIONS =
      new CommandArguments.Options(Set.of("--only", "--baseline", "--learners"), Set.of("--json"));

  private final CommandOutput console;

  BenchCommand(CommandOutput console) {
    this.console = console;
  }

  public static void main(String[] args) {
    int code;
    try {
      code = new BenchCommand(new CommandOutput(System.out, System.err)).run(List.of(args));
    } catch (RuntimeException e) {
      e.printStackTrace();
      code = ExitCode.INCONCLUSIVE;
    }
    // A benchmark may leave threads that would keep the process alive.
    System.exit(code);
  }

  /// Runs the command with the arguments after `bench`, and returns its exit code.
  int run(List<String> args) {
    try {
      return measure(args);
    } catch (UsageException e) {
      console.report(e.text());
      return ExitCode.USAGE;
    }
  }

  private int measure(List<String> args) throws UsageException {
    CommandArguments arguments = CommandArguments.parse(args, OPTIONS);
    boolean all = arguments.positional().isEmpty();
    List<String> names = all ? BenchmarkRunner.NAMES : arguments.positional();
    for (String name : names) {
      if (!BenchmarkRunner.NAMES.contains(name) && !BenchmarkRunner.OTHER_NAMES.contains(name)) {
        throw new UsageException(
            "there is no benchmark '%s'; there are %s and %s"
                .formatted(name, BenchmarkRunner.NAMES, BenchmarkRunner.OTHER_NAMES));
      }
    }
    List<String> only = only(arguments, names);
    List<String> groups =
        only.stream().filter(BenchmarkRunner.groupsOf(names.getFirst())::contains).toList();
    List<String> exercises = only.stream().filter(it -> !groups.contains(it)).toList();
    Optional<Path> baseline = baseline(arguments, names);
    int learners = learners(arguments, names);
    List<String> runnable = new ArrayList<>();
    for (String name : names) {
      BenchmarkRunner.missingRequirement(name)
          .ifPresentOrElse(
              missing -> console.err().println("'" + name + "' is skipped; it needs " + missing),
              () -> runnable.add(name));
    }
    if (runnable.isEmpty()) {
      return ExitCode.FAILED;
    }
    ContentFolders folders = CommandContentLoader.folders(Optional.empty());
    Optional<CourseCatalogue> catalogue = CommandContentLoader.load(folders, console);
    if (catalogue.isEmpty()) {
      return ExitCode.FAILED;
    }
    List<Exercise> chosen = new ExerciseSelector(catalogue.get(), folders).of(exercises);
    if (chosen.isEmpty()) {
      throw new UsageException("--only %s names no coding exercise; name one".formatted(only));
    }
    BenchmarkRunner bench =
        new BenchmarkRunner(
            InstallationPaths.folder(), catalogue.get(), chosen, baseline, learners);
    try {
      boolean json = arguments.has("--json");
      String report = bench.run(runnable, groups, json, console.err());
      console.out().print(report);
      if (all && !json) {
        bench.write(report);
      }
      return ExitCode.OK;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.FAILED;
    } catch (IOException e) {
      throw new IllegalStateException("a benchmark could not be run", e);
    }
  }

  /// The selected groups and exercises; empty for all. `waits` takes only groups, `catch-rate`
  /// takes both, and the other benchmarks take only exercises.
  private static List<String> only(CommandArguments arguments, List<String> names)
      throws UsageException {
    List<String> only =
        arguments.value("--only").map(ids -> List.of(ids.split(",", -1))).orElse(List.of());
    if (names.equals(List.of("waits"))) {
      if (!WaitsBenchmark.GROUPS.containsAll(only)) {
        throw new UsageException(
            "--only is %s; give 'bench waits' some of %s".formatted(only, WaitsBenchmark.GROUPS));
      }
    } else if (!only.isEmpty()
        && !names.equals(List.of("catch-rate"))
        && !List.of("exercises", "submit", "debugger", "questions", "alternating")
            .containsAll(names)) {
      throw new UsageException(
          "--only goes with 'bench exercises' alone, or with 'bench waits', 'bench catch-rate', 'bench submit', 'bench debugger', 'bench questions' or 'bench alternating'");
    }
    return only;
  }

  private static int learners(CommandArguments arguments, List<String> names)
      throws UsageException {
    Optional<String> text = arguments.value("--learners");
    if (text.isPresent()
        && !(names.stream().anyMatch(it -> it.endsWith("lab"))
            && text.get().matches("[1-9][0-9]{0,2}"))) {
      throw new UsageException(
          "--learners is '%s'; give 'bench lab' a number from 1 to 999".formatted(text.get()));
    }
    return text.map(Integer::parseInt).orElse(LabBenchmark.DEFAULT_LEARNERS);
  }

  private static Optional<Path> baseline(CommandArguments arguments, List<String> names)
      throws UsageException {
    Optional<Path> folder = arguments.value("--baseline").map(Path::of);
    if (folder.isPresent() != names.contains("alternating")) {
      throw new UsageException(
          "'bench alternating' and --baseline go together: bench alternating --baseline FOLDER");
    }
    if (folder.isPresent() && !Files.isExecutable(folder.get().resolve("faultline"))) {
      throw new UsageException(
          "--baseline '%s' has no launcher 'faultline'; name a checkout or an unpacked package"
              .formatted(folder.get()));
    }
    return folder;
  }
}
