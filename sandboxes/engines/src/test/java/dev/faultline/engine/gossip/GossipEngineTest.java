package dev.faultline.engine.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.gossip.api.Gossip;
import dev.faultline.engine.gossip.api.GossipContext;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GossipEngineTest {

  private final GossipEngine engine = new GossipEngine();

  /// Ignores writes, and returns a supplied result from `get`.
  private record StubGossip(Supplier<Optional<String>> result) implements Gossip {

    @Override
    public void put(String key, String value, GossipContext context) {}

    @Override
    public void delete(String key, GossipContext context) {}

    @Override
    public Optional<String> get(String key) {
      return result.get();
    }

    @Override
    public void onTick(GossipContext context) {}

    @Override
    public void onMessage(NodeId from, Payload message, GossipContext context) {}
  }

  @ParameterizedTest
  @EnumSource
  void topologyIsConnectedAndSymmetric(GossipTopology.Shape shape) {
    for (int nodes = 2; nodes <= GossipRole.MAX_NODES; nodes++) {
      Plan plan =
          new Plan(
              List.of(nodes),
              shape.bounds(nodes),
              List.of(),
              FaultPlan.byHand(GossipPlanBuilder.RELIABLE));
      GossipTopology topology = new GossipTopology(plan);
      Set<NodeId> reached = new TreeSet<>(List.of(new NodeId(0)));
      for (int hop = 0; hop < nodes; hop++) {
        for (NodeId node : List.copyOf(reached)) {
          List<NodeId> peers = topology.peersOf(node.index());
          assertThat(peers).allMatch(peer -> topology.arePeers(peer.index(), node.index()));
          reached.addAll(peers);
        }
      }

      assertThat(reached).hasSize(nodes);
    }
  }

  @Test
  void repeatedManualPutIsADistinctWrite() {
    List<ManualAction> twice =
        List.of(new ManualAction.Ask(10, 0, "x=7"), new ManualAction.Ask(20, 0, "x=7"));

    RunResult result =
        engine.run(
            engine.preset("news").orElseThrow().toRunSpec(twice),
            PlainGossip::new,
            new RunOptions(1_000_000, true, 300, null));

    assertThat(result.outcome()).isInstanceOf(RunOutcome.Passed.class);
    assertThat(Objects.requireNonNull(result.trace()).events())
        .anyMatch(event -> event.content().equals("x=7#2"));
  }

  @Test
  @SuppressWarnings("NullAway") // learner code may return null
  void nullFromGetIsExplained() {
    RunOutcome outcome = runFaultFree(new StubGossip(() -> null));

    assertThat(outcome)
        .isInstanceOfSatisfying(
            RunOutcome.Stopped.class,
            it -> assertThat(it.says().key()).isEqualTo("misuse.no-optional"));
  }

  @Test
  void hugeValueIsTruncatedInTheVerdict() {
    RunOutcome outcome = runFaultFree(new StubGossip(() -> Optional.of("a".repeat(1_000_000))));

    assertThat(outcome)
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class,
            it -> assertThat(it.says().arguments()).contains("x=" + "a".repeat(24) + "…"));
  }

  private RunOutcome runFaultFree(Gossip strategy) {
    Scenario scenario = new Scenario(GossipRole.ID, "calm", 1);
    return engine.run(scenario, () -> strategy, new RunOptions(1_000_000, false)).outcome();
  }
}
