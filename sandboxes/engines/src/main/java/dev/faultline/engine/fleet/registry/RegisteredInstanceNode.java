package dev.faultline.engine.fleet.registry;

import static dev.faultline.sim.kit.PlanBuilder.SECOND;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.NodeProgram;
import dev.faultline.api.Payload;
import dev.faultline.engine.fleet.registry.RegistryMessages.Deregistration;
import dev.faultline.engine.fleet.registry.RegistryMessages.HeartbeatDue;
import dev.faultline.engine.fleet.registry.RegistryMessages.InstanceHeartbeat;
import dev.faultline.engine.fleet.world.FleetCluster;
import dev.faultline.engine.fleet.world.FleetTopology;

/// An instance that sends heartbeats to the replica of its zone. The object is kept across crashes,
/// because its incarnation is durable.
final class RegisteredInstanceNode implements NodeProgram {

  static final long HEARTBEAT_MICROS = 10 * SECOND;

  private final FleetCluster cluster;
  private final int position;
  private final String name;
  private final NodeId replica;
  private int incarnation;
  private boolean isRunning;

  RegisteredInstanceNode(FleetCluster cluster, int node, int firstIncarnation) {
    FleetTopology fleet = cluster.topology();
    this.cluster = cluster;
    incarnation = firstIncarnation - 1;
    position = fleet.position(node);
    name = fleet.instanceNames().get(position);
    replica = new NodeId(fleet.controller(fleet.zoneOf(node, fleet.controllers())));
  }

  /// The time from the start of a node to its first heartbeat, which spreads the heartbeats out.
  static long bootMicros(int position) {
    return (1 + position % 9) * SECOND;
  }

  @Override
  public void start(Context context) {
    isRunning = true;
    context.setTimer(bootMicros(position), new HeartbeatDue(++incarnation));
  }

  @Override
  public void onMessage(NodeId from, Payload message, Context context) {
    if (message instanceof RegistryCommand.ShutDown && isRunning) {
      isRunning = false;
      context.send(replica, new Deregistration(name, incarnation));
    } else if (message instanceof RegistryCommand.StartUp) {
      isRunning = true;
      onTimer(new HeartbeatDue(++incarnation), context);
    }
  }

  @Override
  public void onTimer(Payload tag, Context context) {
    if (isRunning && tag.equals(new HeartbeatDue(incarnation))) {
      context.send(replica, new InstanceHeartbeat(name, incarnation));
      if (cluster.keepsRunning()) {
        context.setTimer(HEARTBEAT_MICROS, tag);
      }
    }
  }
}
