package dev.faultline.sim.search.checker;

import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import java.time.Duration;
import java.util.Locale;

/// Measures the two-phase commit states explored per CPU second. `./faultline bench explore`
/// compiles it from source, so that the model is not shipped.
///
/// Prints one line per round after warm-up: participants, states, depth, states per second. CPU
/// time includes the JIT and GC threads.
final class ModelCheckerBenchmark {

  private static final int WARM_UP_ROUNDS = 3;
  private static final int ROUNDS = 11;
  private static final Duration ROUND = Duration.ofMillis(500);

  private ModelCheckerBenchmark() {}

  static void main() {
    for (int participants = 2; participants <= 4; participants++) {
      measure(participants);
    }
  }

  private static void measure(int participants) {
    for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
      Duration before = cpuTime();
      long states = 0;
      ModelCheckResult.Holds holds;
      do {
        holds = search(participants);
        states += holds.states();
      } while (cpuTime().minus(before).compareTo(ROUND) < 0);
      double seconds = cpuTime().minus(before).toNanos() / 1e9;
      if (round >= 0) {
        System.out.printf(
            Locale.ROOT,
            "%d %d %d %.0f%n",
            participants,
            holds.states(),
            holds.depth(),
            states / seconds);
      }
    }
  }

  private static ModelCheckResult.Holds search(int participants) {
    ModelChecker checker =
        new ModelChecker(TwoPhaseCommitModel.of(participants), ModelCheckLimits.SMALL);
    ModelCheckResult result = checker.explore();
    if (!(result instanceof ModelCheckResult.Holds holds)) {
      throw new IllegalStateException("two-phase commit does not hold: " + result);
    }
    return holds;
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
