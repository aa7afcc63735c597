package dev.faultline.engine.gossip;

import dev.faultline.sim.Fault;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.FuzzSpec;
import java.util.List;
import java.util.Optional;

/// The fuzzing workload: mostly few nodes and few keys, so that writes conflict.
final class GossipFuzzSpec implements FuzzSpec {

  private static final int MAX_REQUESTS = 60;
  private static final int TYPICAL_REQUEST_COUNT = 8;
  private static final long MAX_SKEW_MICROS = 3_600_000_000L;

  private final SeededRandom random;
  private final int nodes;
  private final int keys;

  GossipFuzzSpec(SeededRandom random) {
    this.random = random;
    int size = random.index(20);
    nodes =
        size == 0
            ? GossipRole.MAX_NODES
            : 2 + random.index(size == 1 ? GossipRole.MAX_NODES - 2 : 4);
    keys = 1 + random.index(3);
  }

  @Override
  public List<Integer> sizes() {
    return List.of(nodes);
  }

  @Override
  public int mostAsked() {
    return MAX_REQUESTS;
  }

  @Override
  public int usuallyAsked() {
    return TYPICAL_REQUEST_COUNT;
  }

  @Override
  public Operation ask(long atMicros) {
    return askAgain(atMicros, random.index(nodes));
  }

  @Override
  public boolean isAskedAgain() {
    return true;
  }

  @Override
  public Operation askAgain(long atMicros, int node) {
    int key = random.index(keys);
    return new Operation(
        atMicros,
        node,
        random.index(4) == 0 ? GossipPlanBuilder.delete(key) : GossipPlanBuilder.put(key, random));
  }

  @Override
  public NetworkModel network() {
    return GossipPlanBuilder.RELIABLE;
  }

  @Override
  public List<Integer> mortal() {
    return FuzzSpec.nodes(0, nodes);
  }

  @Override
  public List<Fault> clocks(SeededRandom clockRandom) {
    return List.of(
        new Fault.Skew(
            clockRandom.index(nodes), clockRandom.scaled(1_000_000, MAX_SKEW_MICROS), 0));
  }

  @Override
  public Optional<Plan> play() {
    if (nodes == GossipRole.MAX_NODES && random.index(3) != 0) {
      return Optional.of(GossipScenarios.ties(random, nodes));
    }
    if (nodes == 2 && random.index(3) == 0) {
      return Optional.of(GossipScenarios.symmetricWrites(random));
    }
    return Optional.of(
        switch (random.index(24)) {
          case 0 ->
              GossipScenarios.absence(random, nodes, (int) random.scaled(20, 1_200 / nodes), true);
          case 1, 2 -> GossipScenarios.interrupted(random, nodes);
          case 3 -> GossipScenarios.burst(random, nodes);
          case 4 -> GossipScenarios.ties(random, nodes);
          case 5, 6 -> GossipScenarios.overlap(random);
          default -> GossipScenarios.mixed(random, nodes);
        });
  }

  @Override
  public long patienceMicros() {
    return GossipPlanBuilder.TIMEOUT_MICROS;
  }
}
