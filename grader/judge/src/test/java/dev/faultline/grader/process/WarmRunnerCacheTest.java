package dev.faultline.grader.process;

import static dev.faultline.grader.process.ProcessFixtures.HANG_TIMEOUT;
import static dev.faultline.grader.process.ProcessFixtures.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.grader.compile.Compiled;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.runner.GradingJob;
import dev.faultline.runner.RunnerReport;
import dev.faultline.sim.RunOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cached runner is reused only for the same learner. These tests run code that the verifier
/// would reject.
@Tag("slow")
class WarmRunnerCacheTest {

  private static final UUID ANN = new UUID(0, 1);
  private static final UUID BEN = new UUID(0, 2);
  private static final UUID EVE = new UUID(0, 3);

  /// Stops when its process has run another job before: each loads the strategy twice.
  private static final List<CompiledClassFile> REUSE_DETECTOR =
      acceptor(
          """
          static final int LOADS = Integer.getInteger("loads", 0);
          static { System.setProperty("loads", String.valueOf(LOADS + 1)); }
          """,
          "if (LOADS > 1) throw new IllegalStateException();");

  private final RecordingJail jail = new RecordingJail();

  @Test
  void runnerIsNeverSharedBetweenLearners() throws Exception {
    try (RunnerPool runners = runners()) {
      assertThat(outcome(runners, ANN, REUSE_DETECTOR)).isInstanceOf(RunOutcome.Broken.class);
      await(() -> runners.warmCount(ANN) == 1);

      assertThat(runners.warmCount(BEN)).isZero();
      assertThat(outcome(runners, BEN, REUSE_DETECTOR)).isInstanceOf(RunOutcome.Broken.class);
      assertThat(outcome(runners, ANN, REUSE_DETECTOR)).isInstanceOf(RunOutcome.Stopped.class);
    }
  }

  @Test
  void reusedRunnerIsNotReportedAsFresh() throws Exception {
    GradingJob job =
        new GradingJob(
            "consensus",
            "acceptor",
            "MyAcceptor",
            acceptor("", ""),
            List.of(),
            200_000,
            true,
            true);
    List<RunnerPool.Work> work = List.of(new RunnerPool.Work(job, 1, _ -> {}));
    try (RunnerPool runners = runners()) {
      assertThat(runners.run(work, Optional.of(ANN))).isTrue();
      await(() -> runners.warmCount(ANN) == 1);

      assertThat(runners.run(work, Optional.of(ANN))).isFalse();
      assertThat(runners.usage())
          .extracting(RunnerUsage::reused, RunnerUsage::fresh)
          .containsExactly(1L, 1L);
    }
  }

  @Test
  void staticFieldsAreResetForEachJob() throws Exception {
    List<CompiledClassFile> startCounter =
        acceptor("static int starts;", "if (++starts > 60) throw new IllegalStateException();");
    try (RunnerPool runners = runners()) {
      List<RunnerReport> first = run(runners, ANN, startCounter);
      for (int reuse = 0; reuse < 9; reuse++) {
        await(() -> runners.warmCount(ANN) == 1);

        assertThat(run(runners, ANN, startCounter)).isEqualTo(first);
      }
      assertThat(first.getLast()).isEqualTo(new RunnerReport.Done());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static { int i = 0; while (i >= 0) i = (i + 1) & 7; }",
        "static { long[][] all = new long[9999][]; for (int i = 0; i < 9999; i++) all[i] = new"
            + " long[99999]; }",
        "static { deeper(1); } static int deeper(int i) { return deeper(i + 1) + 1; }",
        "static { ThreadLocal<Object> t = new ThreadLocal<>(); t.set(new MyAcceptor()); KEPT = t; }"
            + " static final Object KEPT;",
        "static { new Thread(java.util.concurrent.locks.LockSupport::park).start(); }"
      })
  @Tag("integration")
  void dirtyRunnerIsNotReused(String members) throws Exception {

    try (RunnerPool runners = runners()) {
      await(() -> runners.ready() == 1);
      ProcessHandle used = jail.alive("runner").getFirst();

      run(runners, ANN, acceptor(members, ""));

      await(() -> !used.isAlive());
      assertThat(runners.warmCount(ANN)).isZero();
    }
  }

  @Test
  void enforcesTotalLimit() throws Exception {
    try (WarmRunnerCache cache = cache(2, Duration.ofHours(1), () -> 99)) {
      List<ChildProcess> children = List.of(fakeRunner(), fakeRunner(), fakeRunner());

      cache.put(ANN, children.get(0));
      cache.put(BEN, children.get(1));
      cache.put(EVE, children.get(2));

      await(() -> !children.get(2).isAlive());
      assertThat(cache.take(EVE)).isEmpty();
      assertThat(cache.take(BEN)).containsSame(children.get(1));
      assertThat(cache.take(BEN)).isEmpty();
      cache.evict(ANN);
      await(() -> !children.get(0).isAlive());
      children.get(1).close();
    }
  }

  @Test
  void fullCacheEvictsSecondRunnersFirst() throws Exception {
    try (WarmRunnerCache cache = cache(3, Duration.ofHours(1), () -> 99)) {
      for (UUID learner : List.of(BEN, ANN, ANN, EVE)) {
        cache.put(learner, fakeRunner());
      }

      assertThat(List.of(ANN, BEN, EVE)).map(cache::ready).containsOnly(1);
    }
  }

  @Test
  void returningLearnerKeepsBothRunners() throws Exception {
    try (WarmRunnerCache cache = cache(3, Duration.ofHours(1), () -> 99)) {
      for (UUID learner : List.of(BEN, EVE, ANN, ANN, ANN)) {
        cache.put(learner, fakeRunner());
      }

      assertThat(List.of(ANN, BEN, EVE)).map(cache::ready).containsExactly(2, 0, 1);
    }
  }

  @Test
  void enforcesPerLearnerLimit() throws Exception {
    try (WarmRunnerCache cache = cache(9, Duration.ofHours(1), () -> 99)) {
      List<ChildProcess> children = List.of(fakeRunner(), fakeRunner(), fakeRunner(), fakeRunner());

      cache.put(BEN, children.get(0));
      cache.put(ANN, children.get(1));
      cache.put(ANN, children.get(2));
      cache.put(ANN, children.get(3));

      await(() -> !children.get(1).isAlive());
      assertThat(cache.ready(ANN)).isEqualTo(2);
      assertThat(cache.ready(BEN)).isEqualTo(1);
    }
  }

  @Test
  void evictsOnIdleTimeoutOrLowMemory() throws Exception {
    ChildProcess late = fakeRunner();
    ChildProcess large = fakeRunner();
    try (WarmRunnerCache expiring = cache(9, Duration.ZERO, () -> 99);
        WarmRunnerCache full = cache(9, Duration.ofHours(1), () -> -1)) {
      expiring.put(ANN, late);
      full.put(ANN, large);
      assertThat(full.readyOrResetting(ANN)).isZero();

      await(() -> !late.isAlive() && !large.isAlive());
      assertThat(expiring.ready(ANN) + full.ready(ANN)).isZero();
    }
  }

  @Test
  void growsWithMemoryAndShrinksInOneSweep() throws Exception {
    AtomicLong headroom = new AtomicLong();
    try (WarmRunnerCache cache = cache(999, Duration.ofHours(1), () -> headroom.getAndSet(0))) {
      for (int i = 0; i < 30; i++) {
        cache.put(new UUID(1, i), fakeRunner());
      }
      assertThat(cache.size()).isEqualTo(30);

      headroom.set(-23);

      await(() -> cache.size() == 10);
      assertThat(cache.ready(new UUID(1, 29))).isOne();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("integration")
  void evictsBusyAndSuspendedRunners() throws Exception {
    try (WarmRunnerCache cache = cache(9, Duration.ofHours(1), () -> 99)) {
      cache.put(ANN, fakeRunner());
      cache.put(BEN, fakeRunner("while :; do :; done"));
      cache.put(EVE, fakeRunner("kill -STOP $$"));

      await(() -> cache.ready(BEN) + cache.ready(EVE) == 0);

      assertThat(cache.ready(ANN)).isOne();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void kernelKillsARunnerBeforeTheServer() throws Exception {
    try (RunnerPool runners = runners()) {
      await(() -> runners.ready() == 1);

      assertThat(Path.of("/proc/" + jail.alive("runner").getFirst().pid(), "oom_score_adj"))
          .hasContent("1000");
    }
  }

  @Test
  void closeStopsAllRunners() throws Exception {
    ChildProcess before = fakeRunner();
    ChildProcess after = fakeRunner();
    WarmRunnerCache cache = cache(9, Duration.ofHours(1), () -> 99);
    cache.put(ANN, before);

    cache.close();
    cache.put(ANN, after);

    await(() -> !before.isAlive() && !after.isAlive());
  }

  private RunnerPool runners() {
    return ProcessFixtures.runners(jail, 1);
  }

  private static WarmRunnerCache cache(int total, Duration idle, LongSupplier headroom) {
    WarmRunnerCache.Bounds bounds = new WarmRunnerCache.Bounds(total, 2, idle, headroom);
    return new WarmRunnerCache(bounds, HANG_TIMEOUT, ProcessFixtures.CLOCK, Runnable::run);
  }

  /// Sends READY with no jail layers, then sleeps.
  private static ChildProcess fakeRunner() throws ChildProcessException {
    return fakeRunner("exec sleep 600");
  }

  private static ChildProcess fakeRunner(String afterReady) throws ChildProcessException {
    String ready = "printf '\\001\\003\\000\\000\\000\\004\\000\\000\\000\\000'; " + afterReady;
    return ChildProcess.start(
        () -> new ProcessBuilder("sh", "-c", ready).start(), ProcessFixtures.CLOCK);
  }

  private static RunOutcome outcome(
      RunnerPool runners, UUID learner, List<CompiledClassFile> classes) throws Exception {
    return run(runners, learner, classes).stream()
        .filter(RunnerReport.FamilyEnded.class::isInstance)
        .map(report -> ((RunnerReport.FamilyEnded) report).outcome())
        .findFirst()
        .orElseThrow();
  }

  private static List<RunnerReport> run(
      RunnerPool runners, UUID learner, List<CompiledClassFile> classes) throws Exception {
    List<RunnerReport> reports = new ArrayList<>();
    GradingJob.Family calm = new GradingJob.Family("calm", List.of(1L, 2L, 3L), List.of());
    GradingJob job =
        new GradingJob(
            "consensus", "acceptor", "MyAcceptor", classes, List.of(calm), 200_000, true, true);
    runners.run(List.of(new RunnerPool.Work(job, 1, reports::add)), Optional.of(learner));
    return reports;
  }

  private static List<CompiledClassFile> acceptor(String members, String start) {
    return Compiled.unverified(
        "MyAcceptor",
        Acceptor.class,
        """
        import dev.faultline.api.*;
        import dev.faultline.engine.consensus.api.*;

        class MyAcceptor implements Acceptor {
          %s
          public void start(Context context) { %s }
          public void onAccept(NodeId from, Accept accept, Context context) {}
          public void onPrepare(NodeId from, Prepare prepare, Context context) {}
        }
        """
            .formatted(members, start));
  }
}
