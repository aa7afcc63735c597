package dev.faultline.bench;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.Exercise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Runs benchmarks and tells their figures.
final class BenchmarkRunner {

  /// Names of the benchmarks, in the order in which they are run.
  static final List<String> NAMES =
      List.of(
          "simulator",
          "raft",
          "traffic",
          "meter",
          "exercises",
          "rush",
          "runner",
          "shrink",
          "check",
          "ping",
          "diagram",
          "panel",
          "flow",
          "frames",
          "replay",
          "explore",
          "linear",
          "store",
          "room",
          "lessons",
          "preview",
          "start");

  /// Those that are run only when they are named: two of a made-up job, `exercises` by another
  /// name, its *Submit* half, one that fills a large database, one that needs servers, and one that
  /// needs another build.
  static final List<String> OTHER_NAMES =
      List.of("verdict", "throughput", "verdicts", "submit", "gradebook", "cluster", "paired");

  private static final String CHROMIUM = "FAULTLINE_CHROMIUM";
  private static final String PORCUPINE = "FAULTLINE_PORCUPINE";
  private static final String BEGIN = "<!-- bench:begin -->";
  private static final String END = "<!-- bench:end -->";

  private final Path home;
  private final CourseCatalogue catalogue;
  private final List<Exercise> chosen;
  private final BenchWorkload work;
  private final Optional<Path> baseline;

  /// @param home the folder of the launcher
  /// @param catalogue whose exercises are the work
  /// @param chosen those that `exercises` hands in
  /// @param baseline the build that `paired` compares this one with
  BenchmarkRunner(
      Path home, CourseCatalogue catalogue, List<Exercise> chosen, Optional<Path> baseline) {
    this.baseline = baseline;
    this.chosen = List.copyOf(chosen);
    this.home = home;
    this.catalogue = catalogue;
    work = new BenchWorkload(exercise("paxos/acceptor"));
  }

  /// What the benchmark `name` needs and this machine has not.
  static Optional<String> lack(String name) {
    if (name.equals("frames") && place(CHROMIUM).isEmpty()) {
      return Optional.of("Chromium: install it, or set " + CHROMIUM + " to one");
    }
    if (name.equals("cluster")
        && (System.getenv(ClusterBenchmark.DATABASE) == null
            || System.getenv(ClusterBenchmark.REDIS) == null)) {
      return Optional.of(
          "servers: set "
              + ClusterBenchmark.DATABASE
              + " and "
              + ClusterBenchmark.REDIS
              + " to their URLs");
    }
    if (name.equals("paired") && !Files.exists(PairedGradingBenchmark.PROCESS_STATUS)) {
      return Optional.of("Linux, which reports the processor time of child processes");
    }
    if (name.equals("linear") && place(PORCUPINE).isEmpty()) {
      return Optional.of(
          "Go, and a checkout of anishathalye/porcupine: set " + PORCUPINE + " to it");
    }
    return Optional.empty();
  }

  /// Runs the benchmarks `names` and returns their report, as Markdown or JSON.
  String run(List<String> names, boolean json)
      throws IOException, ReflectiveOperationException, InterruptedException {
    List<BenchmarkMeasurement> figures = new ArrayList<>();
    for (String name : names) {
      switch (name) {
        case "simulator" -> figures.add(SimulatorBenchmark.paxos(work));
        case "raft" ->
            figures.add(
                SimulatorBenchmark.raft(new BenchWorkload(exercise("multi-paxos-raft/replica"))));
        case "traffic" -> figures.addAll(new TrafficBenchmark().run());
        case "verdict" -> figures.addAll(new VerdictLatencyBenchmark(work).run());
        case "exercises", "verdicts" ->
            figures.addAll(
                new ExerciseGradingBenchmark(home, chosen).run(List.of("run", "submit")));
        case "submit" ->
            figures.addAll(new ExerciseGradingBenchmark(home, chosen).run(List.of("submit")));
        case "paired" ->
            figures.addAll(new PairedGradingBenchmark(home, baseline.orElseThrow()).run(chosen));
        case "gradebook" -> figures.addAll(new GradebookBenchmark(home, catalogue).run());
        case "cluster" ->
            figures.addAll(new ClusterBenchmark(home, exercise("paxos/acceptor")).run());
        case "preview" -> figures.addAll(new LessonPreviewBenchmark(home).run());
        case "rush" ->
            figures.addAll(new SubmissionBurstBenchmark(home, catalogue.exercises()).run());
        case "runner" -> figures.addAll(new RunnerStartupBenchmark(work).run());
        case "meter" -> figures.addAll(new MeteringOverheadBenchmark().run());
        case "throughput" -> figures.add(new GradingThroughputBenchmark(work).run());
        case "shrink" -> figures.add(new ShrinkBenchmark(work).run());
        case "check" -> figures.add(new ExerciseValidationBenchmark(exercise("paxos/node")).run());
        case "ping" ->
            figures.add(
                new ClientServerRunBenchmark(new BenchWorkload(exercise("hello-fault/coffee")))
                    .run());
        case "diagram" -> figures.add(new DiagramBenchmark().run());
        case "panel" -> figures.addAll(new PanelBenchmark(home, catalogue).run());
        case "flow" -> figures.add(new TrafficPanelBenchmark(home).run());
        case "frames" ->
            figures.addAll(
                new BrowserFrameRateBenchmark(home, place(CHROMIUM).orElseThrow()).run());
        case "replay" -> figures.addAll(new CacheTraceReplayBenchmark().run());
        case "explore" -> figures.addAll(new ModelCheckerBenchmark(home).run());
        case "linear" ->
            figures.addAll(new LinearizabilityBenchmark(place(PORCUPINE).orElseThrow()).run());
        case "store" ->
            figures.addAll(
                new DatabaseEngineBenchmark(new BenchWorkload(exercise("wal-aries/recovery")))
                    .run());
        case "room" -> figures.addAll(new SubmissionDiskUsageBenchmark(home, catalogue).run());
        case "lessons" -> figures.addAll(new LessonLoadingBenchmark().run());
        case "start" -> figures.add(new ServerStartupBenchmark(home).run());
        default -> throw new IllegalArgumentException("there is no benchmark '" + name + "'");
      }
    }
    return json ? json(figures) : markdown(figures);
  }

  /// Puts `report` in place of the figures in `docs/benchmarks.md`.
  void write(String report) throws IOException {
    Path file = home.resolve("docs/benchmarks.md");
    String text = Files.readString(file);
    int from = text.indexOf(BEGIN) + BEGIN.length();
    String after = text.substring(text.indexOf(END));
    Files.writeString(file, text.substring(0, from) + "\n" + report + after);
  }

  private static Optional<Path> place(String variable) {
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

  private static String markdown(List<BenchmarkMeasurement> figures) {
    StringBuilder out = new StringBuilder();
    out.append(
        "%s, %s, %d cores, Java %s.%n%n"
            .formatted(
                LocalDate.now(ZoneOffset.UTC),
                System.getProperty("os.name") + " " + System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("java.vm.version")));
    out.append("| name | median | 10 % to 90 % | unit | rounds | due | aim | |\n");
    out.append("| --- | ---: | ---: | --- | ---: | ---: | ---: | --- |\n");
    for (BenchmarkMeasurement figure : figures) {
      out.append(
          "| `%s` | %s | %s to %s | %s | %d | %s | %s | %s |%n"
              .formatted(
                  figure.name(),
                  BenchmarkMeasurement.number(figure.median()),
                  BenchmarkMeasurement.number(figure.low()),
                  BenchmarkMeasurement.number(figure.high()),
                  figure.unit(),
                  figure.rounds(),
                  BenchmarkMeasurement.number(figure.goal().due()),
                  BenchmarkMeasurement.number(figure.goal().aim()),
                  figure.standing()));
    }
    return out.toString();
  }

  private static String json(List<BenchmarkMeasurement> figures) {
    return figures.stream()
        .map(figure ->
            String.format(
                Locale.ROOT,
                "{\"name\":\"%s\",\"unit\":\"%s\",\"rounds\":%d,\"median\":%s,\"low\":%s,\"high\":%s}",
                figure.name(),
                figure.unit(),
                figure.rounds(),
                figure.median(),
                figure.low(),
                figure.high()))
        .collect(java.util.stream.Collectors.joining(",\n ", "[", "]\n"));
  }
}
