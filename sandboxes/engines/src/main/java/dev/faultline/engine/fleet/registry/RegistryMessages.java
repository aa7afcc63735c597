package dev.faultline.engine.fleet.registry;

import dev.faultline.api.Payload;

/// The messages and timers of instances and replicas.
final class RegistryMessages {

  private RegistryMessages() {}

  record InstanceHeartbeat(String instance, int incarnation) implements RegistryCommand {}

  record Deregistration(String instance, int incarnation) implements RegistryCommand {}

  record HeartbeatDue(int incarnation) implements Payload {}

  record QuorumProbe(int lookup) implements Payload {}

  record QuorumAck(int lookup) implements Payload {}

  record QuorumTimeout(int lookup) implements Payload {}
}
