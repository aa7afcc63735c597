package dev.faultline.sim.kit;

import static dev.faultline.sim.kit.PlanBuilder.MILLI;
import static dev.faultline.sim.kit.PlanBuilder.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Preset;
import dev.faultline.sim.SeededRandom;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanBuilderTest {

  private static final NetworkModel NETWORK = NetworkModel.calm(500, 2_000);

  private final PlanBuilder builder = new PlanBuilder(List.of(1, 2), NETWORK);

  @Test
  void requestsAreSortedByTimeAndTiesKeepTheirOrder() {
    builder.request(5, 0, "c").request(1, 2, "a").request(1, 1, "b");

    assertThat(builder.build(10, 10).operations())
        .extracting(Operation::what)
        .containsExactly("a", "b", "c");
  }

  @Test
  void theGracePeriodStartsAtTheLaterOfHealingAndTheLastRequest() {
    builder.request(20, 0, "a");

    assertThat(builder.build(30, 100).faults().endMicros()).isEqualTo(130);
    assertThat(builder.build(10, 100).faults())
        .isEqualTo(new FaultPlan(NETWORK, List.of(), 10, 120));
  }

  @Test
  void theLastEventIncludesTheEndsOfFaults() {
    assertThat(builder.request(1, 0, "a").lastEventMicros()).isEqualTo(1);
    assertThat(builder.crash(0, 1, 2).lastEventMicros()).isEqualTo(3);
    assertThat(builder.partition(List.of(1), 2, 3).lastEventMicros()).isEqualTo(5);
    assertThat(builder.partitionOneWay(0, 1, 3, 4).lastEventMicros()).isEqualTo(7);
    assertThat(builder.slowNode(2, 4, 5, 6).lastEventMicros()).isEqualTo(9);
    assertThat(builder.kill(1, 10).extendTo(4).lastEventMicros()).isEqualTo(10);
    assertThat(builder.lastRequestMicros()).isEqualTo(1);
  }

  @Test
  void aLossyNetworkKeepsItsDelays() {
    Plan plan = builder.lossyNetwork(0.1, 0.2, 0.3, 0.4, SECOND).build(0, 1);

    assertThat(plan.faults().network())
        .isEqualTo(new NetworkModel(500, 2_000, 0.1, 0.2, 0.3, 0.4, SECOND));
  }

  @Test
  void eachChannelCountsItsOwnMessages() {
    builder.lose("A", 0, 1, 0).lose("B", 0, 1, 1).lose("A", 1, 0, 1).lose("A", 0, 1, 1);

    assertThat(builder.build(0, 1).faults().faults())
        .extracting(fault -> ((Fault.Lose) fault).nth())
        .containsExactly(0, 1, 1, 0);
  }

  @Test
  void aMissingOrNegativeMessageIndexIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.lose("Reply", 0, 1))
        .withMessageContainingAll("Reply", "add an index");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.delay("Reply", 0, 1, -1, MILLI))
        .withMessageContainingAll("Reply", "-1", "index 0");
  }

  @Test
  void aPresetNeverHeals() {
    builder.bounds(List.of(7)).request(0, 0, "a").kill(1, MILLI);

    Preset preset = builder.preset("demo", "role", List.of(0), plan -> List.of("" + plan.bounds()));

    assertThat(preset.plan().faults())
        .isEqualTo(FaultPlan.byHand(NETWORK, new Fault.Kill(1, MILLI)));
    assertThat(preset.wishes()).containsExactly("[7]");
  }

  @Test
  void aFamilyMadeFromAFunctionHasItsIdAndOnePlanPerSeed() {
    ScenarioFamily family =
        ScenarioFamily.of(
            "random-heal", (SeededRandom it) -> it.index(999), at -> builder.build(at, 1));

    assertThat(family.id()).isEqualTo("random-heal");
    assertThat(family.plan(1)).isEqualTo(family.plan(1)).isNotEqualTo(family.plan(2));
  }
}
