package dev.faultline.bench;

import dev.faultline.bench.fixture.SimulatedLearner;
import dev.faultline.content.model.Exercise;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/// The benchmark `flood`: how much longer a learner waits for a lesson and for a verdict while one
/// other visitor loops over the dearest public routes. Idle and flooded rounds alternate.
final class FloodBenchmark {

  private static final int CONNECTIONS = 32;
  private static final int ROUNDS = 7;
  private static final int SAMPLES = 7;
  private static final int LESSON_PAUSE_MILLIS = 50;
  private static final int RAMP_MILLIS = 2_000;
  private static final BenchmarkMeasurement.Goal TWICE = new BenchmarkMeasurement.Goal(2, false);

  /// The hundred commonest Chinese characters.
  private static final String LONG_QUERY =
      "的一是在不了有和人这中大为上个国我以要他时来用们生到作地于出就分对成会可主发年动同工也能下过子说产种面而方后多定行学法所民得经十三之进着等部度家电力里如水化高自二理起小物现实加量都两体制机当使点从业本去把性";

  private static final List<String> ROUTES =
      List.of(
          "zh/search?q=" + URLEncoder.encode(LONG_QUERY, StandardCharsets.UTF_8),
          "en/search?q=paxos",
          "en/cases/gateway/pages-down",
          "en/cases/gateway/pages-down/runs/1",
          "en/cases/region-zone/smaller-bill/runs/1",
          "en/mine",
          "en/epidemic",
          "en/race",
          "en/sql",
          "en/exercises/real-sizes/database/apidocs");

  private final Path home;
  private final Exercise exercise;
  private final LongAdder served = new LongAdder();
  private final LongAdder refused = new LongAdder();

  /// The medians of one round, in milliseconds.
  private record Waits(double lesson, double verdict) {}

  FloodBenchmark(Path home, Exercise exercise) {
    this.home = home;
    this.exercise = exercise;
  }

  List<BenchmarkMeasurement> run() throws IOException, InterruptedException {
    double[] lessons = new double[ROUNDS];
    double[] verdicts = new double[ROUNDS];
    try (LaunchedServer server = new LaunchedServer(home)) {
      SimulatedLearner learner = server.newLearner();
      learner.open(exercise.id());
      learner.saveDraft(exercise.id(), exercise.reference().text());
      SimulatedLearner flooder = server.newLearner();
      var _ = flooded(learner, flooder);
      for (int round = 0; round < ROUNDS; round++) {
        server.awaitIdle();
        Waits idle = waits(learner);
        Waits busy = flooded(learner, flooder);
        lessons[round] = busy.lesson() / idle.lesson();
        verdicts[round] = busy.verdict() / idle.verdict();
      }
    }
    double[] refusedPercent = {100.0 * refused.sum() / (served.sum() + refused.sum())};
    return List.of(
        BenchmarkMeasurement.of("flood, lesson", "of idle", lessons, TWICE),
        BenchmarkMeasurement.of("flood, verdict", "of idle", verdicts, TWICE),
        BenchmarkMeasurement.of(
            "flood, refused", "% of its requests", refusedPercent, BenchmarkMeasurement.Goal.NONE));
  }

  private Waits flooded(SimulatedLearner learner, SimulatedLearner flooder)
      throws IOException, InterruptedException {
    AtomicBoolean isOver = new AtomicBoolean();
    try (ExecutorService connections = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CONNECTIONS; i++) {
        int first = i;
        var _ = connections.submit(() -> loop(flooder, first, isOver));
      }
      try {
        Thread.sleep(RAMP_MILLIS);
        return waits(learner);
      } finally {
        isOver.set(true);
      }
    }
  }

  private int loop(SimulatedLearner flooder, int first, AtomicBoolean isOver)
      throws IOException, InterruptedException {
    int next = first;
    while (!isOver.get()) {
      try {
        flooder.read(ROUTES.get(next++ % ROUTES.size()));
        served.increment();
      } catch (IllegalStateException _) {
        refused.increment();
      }
    }
    return next;
  }

  private Waits waits(SimulatedLearner learner) throws IOException, InterruptedException {
    double[] lessons = new double[SAMPLES];
    double[] verdicts = new double[SAMPLES];
    for (int i = 0; i < SAMPLES; i++) {
      Thread.sleep(LESSON_PAUSE_MILLIS);
      long start = System.nanoTime();
      learner.read("en/lessons/paxos");
      lessons[i] = (System.nanoTime() - start) / 1e6;
    }
    for (int i = 0; i < SAMPLES; i++) {
      verdicts[i] = learner.submitReference(exercise, "run");
    }
    return new Waits(median(lessons), median(verdicts));
  }

  private static double median(double[] samples) {
    return BenchmarkMeasurement.percentile(Arrays.stream(samples).sorted().toArray(), 0.5);
  }
}
