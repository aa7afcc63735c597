package dev.faultline.engine.consensus;

import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.engine.consensus.api.PaxosNode;
import dev.faultline.engine.consensus.keys.KeyRole;
import dev.faultline.engine.consensus.replica.ReplicaRole;
import dev.faultline.sim.Offer;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.CastEngine;
import dev.faultline.sim.cast.Casting;
import java.util.List;
import java.util.stream.Stream;

/// The engine `consensus`: acceptors among the engine's own proposers, whole Paxos nodes, replicas
/// of a log, or replicas of strict and available keys.
public final class ConsensusEngine extends CastEngine {

  static final String ACCEPTOR = "acceptor";
  static final String NODE = "node";

  private static final int VERSION = 3;

  /// The engine.
  public ConsensusEngine() {
    super(
        VERSION,
        Casting.of(
                ACCEPTOR,
                Acceptor.class,
                Family.values(),
                PaxosProperty.values(),
                AcceptorScene::new,
                () -> PlainAcceptor::new)
            .in(AcceptorBout::new)
            .in(AcceptorWorld.ALL)
            .validIf(
                PlanChecks.exactClocks(),
                PlanChecks.noTornWrites(),
                PlanChecks.crashesOnly(
                    "proposers never crash", (plan, node) -> node >= Roster.of(plan).proposers())),
        Casting.of(
                NODE,
                PaxosNode.class,
                NodeFamily.values(),
                NodeProperty.values(),
                NodeScene::new,
                () -> PlainNode::new)
            .in(NodeBout::new)
            .validIf(
                PlanChecks.noTornWrites(),
                PlanChecks.maxDelayMillis(10),
                PlanChecks.nodeCount(3, 5)),
        ReplicaRole.casting(),
        KeyRole.casting());
  }

  @Override
  public List<Preset> presets() {
    return Stream.of(ConsensusPresets.ALL, ReplicaRole.presets(), KeyRole.presets())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<Preset> presets(String role) {
    return switch (role) {
      case ReplicaRole.ID -> ReplicaRole.presets();
      case KeyRole.ID -> KeyRole.presets();
      default -> ConsensusPresets.ALL;
    };
  }

  @Override
  public Offer offer(String role) {
    return role.equals(ReplicaRole.ID) || role.equals(KeyRole.ID) ? Offer.CUTS : Offer.MESSAGES;
  }

  @Override
  public View view(Trace trace) {
    return switch (trace.role()) {
      case ReplicaRole.ID -> ReplicaRole.view(trace);
      case KeyRole.ID -> KeyRole.view(trace);
      default -> View.of(trace, new ConsensusTelling(trace));
    };
  }
}
