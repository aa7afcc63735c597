package dev.faultline.bench;

import dev.faultline.cli.UsageException;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.model.Exercise;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Runs benchmarks and reports their results.
final class BenchmarkRunner {

  /// The default set, in the order in which it is run.
  static final List<String> NAMES =
      List.of("waits", "project", "completion", "cases", "frames", "start");

  /// Those that are run only when they are named.
  static final List<String> OTHER_NAMES =
      List.of(
          "exercises",
          "submit",
          "questions",
          "debugger",
          "panel",
          "flow",
          "preview",
          "check",
          "gradebook",
          "room",
          "rush",
          "flood",
          "start-lessons",
          "start-package",
          "lab",
          "spring",
          "spring-lab",
          "alternating",
          "linear",
          "catch-rate");

  static final String RAFT = "multi-paxos-raft/replica";
  static final String SALE = "isolation-locks/flash-sale";
  private static final String CHROMIUM = "FAULTLINE_CHROMIUM";
  private static final String PORCUPINE = "FAULTLINE_PORCUPINE";
  private static final Path PROCESS_STATUS = Path.of("/proc/self/stat");
  private static final String BEGIN = "<!-- bench:begin -->";
  private static final String END = "<!-- bench:end -->";

  private final Path home;
  private final CourseCatalogue catalogue;
  private final List<Exercise> chosen;
  private final Optional<Path> baseline;
  private final int learners;

  /// @param home the folder of the launcher
  /// @param catalogue provides the workloads
  /// @param chosen the exercises that `--only` selects
  /// @param baseline the build that `alternating` compares this one with
  /// @param learners the size of the class in `lab`
  BenchmarkRunner(
      Path home,
      CourseCatalogue catalogue,
      List<Exercise> chosen,
      Optional<Path> baseline,
      int learners) {
    this.learners = learners;
    this.baseline = baseline;
    this.chosen = List.copyOf(chosen);
    this.home = home;
    this.catalogue = catalogue;
  }

  /// The prerequisite of the benchmark `name` that this machine lacks, if any.
  static Optional<String> missingRequirement(String name) {
    if (name.equals("frames") && pathFromEnv(CHROMIUM).isEmpty()) {
      return Optional.of("Chromium: install it, or set " + CHROMIUM + " to one");
    }
    if (List.of(
                "alternating",
                "lab",
                "spring",
                "spring-lab",
                "flood",
                "start",
                "start-lessons",
                "start-package",
                "waits")
            .contains(name)
        && !Files.exists(PROCESS_STATUS)) {
      return Optional.of("Linux, which reports the processor time of child processes");
    }
    if (name.equals("linear") && pathFromEnv(PORCUPINE).isEmpty()) {
      return Optional.of(
          "Go, and a checkout of anishathalye/porcupine: set " + PORCUPINE + " to it");
    }
    return Optional.empty();
  }

  /// The groups into which the benchmark `name` is divided; empty if it has none.
  static List<String> groupsOf(String name) {
    return switch (name) {
      case "waits" -> WaitsBenchmark.GROUPS;
      case "catch-rate" -> CatchRateBenchmark.GROUPS;
      default -> List.of();
    };
  }

  /// Whether `exerciseId` names a milestone of the project.
  static boolean isMilestone(String exerciseId) {
    return exerciseId.endsWith("/database");
  }

  /// Runs the benchmarks `names` and returns their report, as Markdown or JSON.
  ///
  /// @param progress gets each result at once, so that an interrupted run loses none
  /// @param groups those of [#groupsOf] to run; empty for all
  String run(List<String> names, List<String> groups, boolean json, PrintStream progress)
      throws IOException, InterruptedException, UsageException {
    List<BenchmarkMeasurement> results = new ArrayList<>();
    for (String name : names) {
      int earlier = results.size();
      List<String> chosenGroups = groups.isEmpty() ? groupsOf(name) : groups;
      switch (name) {
        case "waits" ->
            results.addAll(
                new WaitsBenchmark(home, catalogue, exercise(RAFT), progress)
                    .run(chosenGroups, /* isBrief= */ names.size() > 1));
        case "catch-rate" ->
            results.addAll(new CatchRateBenchmark(home, chosen, progress).run(chosenGroups));
        default -> measure(name, results);
      }
      if (names.size() > 1) {
        results.stream().skip(earlier).map(BenchmarkRunner::row).forEach(progress::print);
      }
    }
    return json ? json(results) : markdown(results);
  }

  private void measure(String name, List<BenchmarkMeasurement> results)
      throws IOException, InterruptedException {
    switch (name) {
      case "questions" -> results.addAll(new UnderstandingCheckBenchmark(home, chosen).run());
      case "project", "completion", "cases", "lab", "spring", "spring-lab" ->
          results.addAll(inColdPairs(name));
      case "debugger" -> results.addAll(new DebuggerBenchmark(home, chosen).run());
      case "exercises" ->
          results.addAll(new ExerciseGradingBenchmark(home, chosen).run(List.of("run", "submit")));
      case "submit" ->
          results.addAll(new ExerciseGradingBenchmark(home, chosen).run(List.of("submit")));
      case "alternating" ->
          results.addAll(
              new AlternatingVerdictBenchmark().run(home, baseline.orElseThrow(), chosen));
      case "flood" -> results.addAll(new FloodBenchmark(home, exercise(RAFT)).run());
      case "gradebook" -> results.addAll(new GradebookBenchmark(home, catalogue).run());
      case "preview" -> results.addAll(new LessonPreviewBenchmark(home).run());
      case "rush" ->
          results.addAll(new SubmissionBurstBenchmark(home, catalogue.exercises()).run());
      case "check" -> results.add(new ExerciseValidationBenchmark(exercise("paxos/node")).run());
      case "panel" -> results.addAll(new PanelBenchmark(home, catalogue).run());
      case "flow" -> results.add(new TrafficPanelBenchmark(home).run());
      case "frames" ->
          results.addAll(
              new BrowserFrameRateBenchmark(home, pathFromEnv(CHROMIUM).orElseThrow()).run());
      case "linear" ->
          results.addAll(new LinearizabilityBenchmark(pathFromEnv(PORCUPINE).orElseThrow()).run());
      case "room" -> results.addAll(new SubmissionDiskUsageBenchmark(home, catalogue).run());
      case "start", "start-package", "start-lessons" -> results.addAll(starts(name));
      default -> throw new IllegalArgumentException("there is no benchmark '" + name + "'");
    }
  }

  private List<BenchmarkMeasurement> starts(String name) throws IOException, InterruptedException {
    ServerStartupBenchmark benchmark = new ServerStartupBenchmark(home, catalogue);
    return switch (name) {
      case "start-package" -> benchmark.runPackaged();
      case "start-lessons" -> benchmark.runWithMoreLessons();
      default -> benchmark.run();
    };
  }

  /// The benchmarks whose unit is a *cold pair*: the time that a fresh `javac` and then `java` take
  /// for the Raft exercise.
  private List<BenchmarkMeasurement> inColdPairs(String name)
      throws IOException, InterruptedException {
    Exercise raft = exercise(RAFT);
    return switch (name) {
      case "project" -> new ProjectBenchmark(home, milestones(), raft).run();
      case "completion" -> new CompletionBenchmark(home, milestones().getLast(), raft).run();
      case "lab" -> new LabBenchmark(name, home, raft, learners, /* targetPairs= */ 1).run(raft);
      case "spring-lab" ->
          new LabBenchmark(name, home, exercise(SALE), learners, /* targetPairs= */ 2).run(raft);
      case "spring" -> new SpringServiceBenchmark(home, exercise(SALE), raft).run();
      default -> new CaseBenchmark(home, catalogue.caseStudies(), raft).run();
    };
  }

  /// Puts `report` in place of the figures in `docs/benchmarks.md`.
  void write(String report) throws IOException {
    Path file = home.resolve("docs/benchmarks.md");
    String text = Files.readString(file);
    int from = text.indexOf(BEGIN) + BEGIN.length();
    String after = text.substring(text.indexOf(END));
    Files.writeString(file, text.substring(0, from) + "\n" + report + after);
  }

  private static Optional<Path> pathFromEnv(String variable) {
    return Optional.ofNullable(System.getenv(variable))
        .filter(path -> !path.isEmpty())
        .map(Path::of)
        .filter(Files::exists);
  }

  private Exercise exercise(String id) {
    return catalogue
        .exercise(id)
        .orElseThrow(() -> new IllegalStateException("there is no exercise " + id));
  }

  private static String markdown(List<BenchmarkMeasurement> results) {
    StringBuilder out = new StringBuilder();
    out.append(
        "%s, %s, %d cores, Java %s.%n%n"
            .formatted(
                LocalDate.now(ZoneOffset.UTC),
                System.getProperty("os.name") + " " + System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("java.vm.version")));
    out.append("| name | median | 10 % to 90 % | unit | rounds | target | |\n");
    out.append("| --- | ---: | ---: | --- | ---: | ---: | --- |\n");
    results.forEach(result -> out.append(row(result)));
    return out.toString();
  }

  static String row(BenchmarkMeasurement result) {
    boolean hasGoal = !result.goal().equals(BenchmarkMeasurement.Goal.NONE);
    return "| `%s` | %s | %s to %s | %s | %d | %s | %s |%n"
        .formatted(
            result.name(),
            BenchmarkMeasurement.number(result.median()),
            BenchmarkMeasurement.number(result.low()),
            BenchmarkMeasurement.number(result.high()),
            result.unit(),
            result.rounds(),
            hasGoal ? BenchmarkMeasurement.number(result.goal().target()) : "",
            !hasGoal ? "" : result.meetsTarget() ? "met" : "missed");
  }

  private static String json(List<BenchmarkMeasurement> results) {
    return results.stream()
        .map(result ->
            String.format(
                Locale.ROOT,
                "{\"name\":\"%s\",\"unit\":\"%s\",\"rounds\":%d,\"median\":%s,\"low\":%s,\"high\":%s}",
                result.name(),
                result.unit(),
                result.rounds(),
                result.median(),
                result.low(),
                result.high()))
        .collect(java.util.stream.Collectors.joining(",\n ", "[", "]\n"));
  }

  private List<Exercise> milestones() {
    return catalogue.exercises().stream().filter(it -> isMilestone(it.id())).toList();
  }
}
