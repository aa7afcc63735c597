package dev.faultline.engine.consensus;

import dev.faultline.sim.Fault;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.Bout;
import dev.faultline.sim.adversary.Suspicion;
import java.util.ArrayList;
import java.util.List;

/// Whole nodes, any of which may be asked for any value, again and again.
final class NodeBout implements Bout {

  private static final int MOST_ASKED = 200;
  private static final int VALUES = 6;
  private static final long MOST_HOP_MICROS = 10_000;
  private static final long MOST_OFF_MICROS = 60_000_000;
  private static final long MOST_GAIN_PPM = 300_000;

  private final SeededRandom random;
  private final int nodes;
  private final NetworkModel network;

  NodeBout(SeededRandom random) {
    this.random = random;
    nodes = 3 + random.index(random.nextBoolean() ? 1 : 3);
    network =
        switch (random.index(4)) {
          case 0 -> steady(random.between(MOST_HOP_MICROS / 4, MOST_HOP_MICROS));
          case 1 -> NetworkModel.calm(500, random.between(500, MOST_HOP_MICROS));
          default -> NodeFamily.QUIET;
        };
  }

  private static NetworkModel steady(long hop) {
    return NetworkModel.calm(hop, hop);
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
  public Operation ask(long atMicros) {
    return NodeFamily.ask(random.index(nodes), atMicros, random.index(VALUES));
  }

  @Override
  public NetworkModel network() {
    return network;
  }

  @Override
  public boolean asksAnew() {
    return true;
  }

  @Override
  public Operation askAgain(long atMicros, int node) {
    return NodeFamily.ask(node, atMicros, random.index(VALUES));
  }

  @Override
  public List<Integer> mortal() {
    return Bout.nodes(0, nodes);
  }

  @Override
  public List<Fault> clocks(SeededRandom chance) {
    List<Fault> clocks = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      long off =
          chance.nextBoolean()
              ? chance.scaled(1, MOST_OFF_MICROS)
              : chance.between(0, MOST_OFF_MICROS);
      clocks.add(new Fault.Skew(node, off, chance.between(-MOST_GAIN_PPM, MOST_GAIN_PPM)));
    }
    return clocks;
  }

  @Override
  public Suspicion suspicion() {
    return new OddOffers();
  }

  @Override
  public int spare() {
    return (nodes - 1) / 2;
  }

  @Override
  public long patienceMicros() {
    return NodeFamily.LIVENESS_MICROS;
  }
}
