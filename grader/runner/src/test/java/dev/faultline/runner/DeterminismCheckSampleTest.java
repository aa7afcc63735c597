package dev.faultline.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Property;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Sentence;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which runs the determinism check repeats.
class DeterminismCheckSampleTest {

  private static final RunOutcome PASSED = new RunOutcome.Passed();

  private final DeterminismCheckSample sample = new DeterminismCheckSample();

  @Test
  void samplesThreeShortRunsPerFamily() {
    assertThat(sampled(9, 100, PASSED)).containsExactly(0, 4, 8);
    assertThat(sampled(3, 100, PASSED)).containsExactly(0, 1, 2);
  }

  @Test
  void samplesLastLongRunWithinBudget() {
    assertThat(sampled(2, 9_000, PASSED)).containsExactly(1);
    assertThat(sampled(9, 9_000, PASSED)).isEmpty();
    assertThat(sampled(9, 9_000, PASSED)).containsExactly(8);
  }

  @Test
  void stepHeavyRunCountsAsLongUnlessStateCanLeak() {
    RunResult wholeTrace = new RunResult(PASSED, 0, 10, 3_000_000, 0, 0, null);
    assertThat(sampled(2, wholeTrace, /* mayLeak= */ false)).containsExactly(1);
    assertThat(sampled(2, wholeTrace, /* mayLeak= */ false)).isEmpty();
    assertThat(sampled(2, wholeTrace, /* mayLeak= */ true)).containsExactly(0, 1);
  }

  @Test
  void alwaysSamplesFailures() {
    RunOutcome violation =
        new RunOutcome.Broken("kept", Property.Kind.SAFETY, 3, Sentence.of("broke"));
    assertThat(sampled(2, 9_000, violation)).containsExactly(0, 1);
  }

  @Test
  void repeatsAnInfiniteLoopOnlyOnce() {
    RunOutcome loop =
        new RunOutcome.Stopped(
            RunOutcome.StopReason.STEPS, "pick", 3, Sentence.of("stopped.steps"));

    assertThat(sampled(1, 10, loop)).containsExactly(0);
    assertThat(sampled(1, 10, loop)).isEmpty();
  }

  private List<Integer> sampled(int runs, int events, RunOutcome outcome) {
    return sampled(runs, new RunResult(outcome, 0, events, 0, 0, 0, null), /* mayLeak= */ true);
  }

  private List<Integer> sampled(int runs, RunResult each, boolean mayLeak) {
    List<Integer> sampled = new ArrayList<>();
    for (int run = 0; run < runs; run++) {
      if (sample.shouldSample(each, run, runs, mayLeak)) {
        sample.add(0, run, 0, _ -> 0);
        sampled.add(run);
      }
    }
    return sampled;
  }
}
