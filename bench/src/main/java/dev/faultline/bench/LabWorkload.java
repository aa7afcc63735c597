package dev.faultline.bench;

import dev.faultline.bench.fixture.SimulatedLearner;
import dev.faultline.content.model.Exercise;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Five minutes of a lab class. Each learner pauses for 10 to 50 seconds, presses *Run*, or every
/// fifth time *Submit*, and waits for the verdict. The code fails a later stage, and its bytecode
/// is always new. All the while, each learner also [types][TypingWorkload].
final class LabWorkload {

  private static final long SPAN_MILLIS = 300_000;
  private static final long ARRIVAL_MILLIS = 30_000;
  private static final long MIN_PAUSE_MILLIS = 10_000;
  private static final long MAX_PAUSE_MILLIS = 50_000;
  private static final int CLICKS_PER_SUBMIT = 5;
  private static final int SOLVED_STAGES = 4;

  /// A sample reads the page tables of every process, which takes processor time from them.
  private static final Duration MEMORY_INTERVAL = Duration.ofSeconds(50);

  private final LaunchedServer server;
  private final Exercise exercise;
  private final TypingWorkload typing;
  private final Queue<Double> secondHalfWaits = new ConcurrentLinkedQueue<>();
  private final AtomicInteger edits = new AtomicInteger();
  private final AtomicInteger verdicts = new AtomicInteger();
  private final long startNanos = System.nanoTime();

  /// @param waitMillis of the clicks in the second half
  /// @param verdictsPerSecond in the second half
  /// @param secondsPerVerdict the processor time of all the server's processes, likewise
  record Result(
      List<Double> waitMillis,
      double verdictsPerSecond,
      double secondsPerVerdict,
      double peakMebibytes,
      TypingWorkload.Result typing) {}

  private record Sample(long millis, int verdicts, double processorSeconds, double mebibytes) {}

  LabWorkload(LaunchedServer server, Exercise exercise) {
    this.server = server;
    this.exercise = exercise;
    typing = new TypingWorkload(exercise);
  }

  Result run(int learners) throws IOException, InterruptedException {
    List<Sample> samples = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Integer>> running =
          IntStream.range(0, learners)
              .mapToObj(i -> threads.submit(() -> play(i, threads)))
              .toList();
      for (long due = 0; due <= SPAN_MILLIS; due += MEMORY_INTERVAL.toMillis()) {
        Thread.sleep(Math.max(0, due - elapsedMillis()));
        samples.add(sample());
      }
      for (Future<Integer> learner : running) {
        learner.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("a learner's request failed", e);
    }
    Sample half = samples.get(samples.size() / 2);
    Sample end = samples.getLast();
    samples.add(sample());
    int count = end.verdicts() - half.verdicts();
    return new Result(
        List.copyOf(secondHalfWaits),
        count * 1e3 / (end.millis() - half.millis()),
        (end.processorSeconds() - half.processorSeconds()) / count,
        samples.stream().mapToDouble(Sample::mebibytes).max().orElseThrow(),
        typing.result());
  }

  /// Plays learner `index` until the class ends, and returns the number of clicks.
  private int play(int index, ExecutorService threads)
      throws IOException, ExecutionException, InterruptedException {
    SplittableRandom random = new SplittableRandom(index);
    Thread.sleep(random.nextLong(ARRIVAL_MILLIS));
    SimulatedLearner learner = server.newLearner();
    learner.read("en/exercises/" + exercise.id());
    learner.open(exercise.id());
    // `~index` gives the typing a seed that no learner's clicks use.
    Future<Integer> typist = threads.submit(() -> type(learner, new SplittableRandom(~index)));
    for (int clicks = 0; ; clicks++) {
      long pause = random.nextLong(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
      if (elapsedMillis() + pause >= SPAN_MILLIS) {
        typist.get();
        return clicks;
      }
      Thread.sleep(pause);
      boolean isSecondHalf = elapsedMillis() > SPAN_MILLIS / 2;
      boolean isSubmit = (index + clicks) % CLICKS_PER_SUBMIT == 0;
      SimulatedLearner.TimedVerdict result =
          learner.submit(exercise.id(), editedSource(), isSubmit ? "submit" : "run");
      String verdict = result.verdict().path("verdict").asString();
      // The few visible runs may miss the fault.
      if (!verdict.equals("failed") && (isSubmit || !verdict.equals("passed"))) {
        throw new IOException("expected a failure, not " + result.verdict());
      }
      verdicts.incrementAndGet();
      if (isSecondHalf) {
        secondHalfWaits.add(result.millis());
      }
    }
  }

  /// Returns the number of lines.
  private int type(SimulatedLearner learner, SplittableRandom random)
      throws IOException, InterruptedException {
    int lines = 0;
    for (; elapsedMillis() < SPAN_MILLIS; lines++) {
      typing.typeLine(learner, editedSource(), random);
    }
    return lines;
  }

  private String editedSource() {
    int solved = Math.min(SOLVED_STAGES, exercise.stages().size() - 1);
    String source = exercise.stages().get(solved - 1).solution().orElseThrow().text();
    int end = source.lastIndexOf('}');
    return source.substring(0, end)
        + "  private int edit = "
        + edits.incrementAndGet()
        + ";\n"
        + source.substring(end);
  }

  private Sample sample() {
    return new Sample(
        elapsedMillis(), verdicts.get(), server.processorSeconds(), server.mebibytes());
  }

  private long elapsedMillis() {
    return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
  }
}
