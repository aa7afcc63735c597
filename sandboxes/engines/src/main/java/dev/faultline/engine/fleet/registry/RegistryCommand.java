package dev.faultline.engine.fleet.registry;

import dev.faultline.api.Payload;
import dev.faultline.sim.kit.OperationCodec;

/// The operations of the registry role, and the messages of [ScriptedInstances].
sealed interface RegistryCommand extends Payload
    permits RegistryCommand.Lookup,
        RegistryCommand.QuorumLookup,
        RegistryCommand.ShutDown,
        RegistryCommand.StartUp,
        RegistryMessages.InstanceHeartbeat,
        RegistryMessages.Deregistration {

  OperationCodec<RegistryCommand> CODEC = OperationCodec.of(RegistryCommand.class);

  /// A client asks a replica for the instances.
  record Lookup() implements RegistryCommand {}

  /// The same, but the replica responds only if it can reach a majority.
  record QuorumLookup() implements RegistryCommand {}

  /// An instance deregisters, and stops its heartbeats.
  record ShutDown() implements RegistryCommand {}

  /// An instance starts its next incarnation.
  record StartUp() implements RegistryCommand {}
}
