package dev.faultline.engine.gossip;

import dev.faultline.sim.Fault;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.Bout;
import java.util.List;
import java.util.Optional;

/// Mostly few nodes and few keys, so that writes meet.
final class GossipBout implements Bout {

  private static final int MOST_ASKED = 60;
  private static final int USUALLY_ASKED = 8;
  private static final long MOST_SKEW_MICROS = 3_600_000_000L;

  private final SeededRandom random;
  private final int nodes;
  private final int keys;

  GossipBout(SeededRandom random) {
    this.random = random;
    int size = random.index(20);
    nodes = size == 0 ? Plan.MAX_NODES : 2 + random.index(size == 1 ? Plan.MAX_NODES - 2 : 4);
    keys = 1 + random.index(3);
  }

  @Override
  public List<Integer> sizes() {
    return List.of(nodes);
  }

  @Override
  public int mostAsked() {
    return MOST_ASKED;
  }

  @Override
  public int usuallyAsked() {
    return USUALLY_ASKED;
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
        atMicros, node, random.index(4) == 0 ? Story.delete(key) : Story.put(key, random));
  }

  @Override
  public NetworkModel network() {
    return Story.CALM;
  }

  @Override
  public List<Integer> mortal() {
    return Bout.nodes(0, nodes);
  }

  @Override
  public List<Fault> clocks(SeededRandom chance) {
    return List.of(
        new Fault.Skew(chance.index(nodes), chance.scaled(1_000_000, MOST_SKEW_MICROS), 0));
  }

  @Override
  public Optional<Plan> play() {
    if (nodes == Plan.MAX_NODES && random.index(3) != 0) {
      return Optional.of(Plays.ties(random, nodes));
    }
    if (nodes == 2 && random.index(3) == 0) {
      return Optional.of(Plays.mirror(random));
    }
    return Optional.of(
        switch (random.index(24)) {
          case 0 -> Plays.absence(random, nodes, (int) random.scaled(20, 1_200 / nodes), true);
          case 1, 2 -> Plays.interrupted(random, nodes);
          case 3 -> Plays.burst(random, nodes);
          case 4 -> Plays.ties(random, nodes);
          case 5, 6 -> Plays.overlap(random);
          default -> Plays.anything(random, nodes);
        });
  }

  @Override
  public long patienceMicros() {
    return Story.PATIENCE_MICROS;
  }
}
