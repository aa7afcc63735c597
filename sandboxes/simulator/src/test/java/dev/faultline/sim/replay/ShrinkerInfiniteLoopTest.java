package dev.faultline.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShrinkerInfiniteLoopTest {
  private static final int BUDGET = 1_000;

  @Test
  void loopThatCostsTheWholeBudgetIsOnlyRecorded() {
    RunOutcome loop =
        new RunOutcome.Stopped(
            RunOutcome.StopReason.STEPS, "start", 0, Sentence.of("stopped.steps"));
    Shrinker shrinker =
        new Shrinker((_, _) -> new RunResult(loop, 0, 1, BUDGET, 0, 0, null), BUDGET);
    FaultPlan faults =
        new FaultPlan(new NetworkModel(100, 900, 0, 0, 0, 0, 9_000), List.of(), 500, 1_000);
    Plan plan = new Plan(List.of(3), List.of(new Operation(0, 0, "ping")), faults);

    Shrinker.ShrinkResult shrunk = shrinker.shrink("role", "family", plan, 1).orElseThrow();

    assertThat(shrunk.attempts()).isEqualTo(2);
    assertThat(shrunk.isMinimal()).isFalse();
  }
}
