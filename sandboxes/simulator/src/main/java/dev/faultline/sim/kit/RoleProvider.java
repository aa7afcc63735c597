package dev.faultline.sim.kit;

/// Declares one role of an engine.
///
/// An engine finds its providers itself, so there is no list to edit. A provider is a class whose
/// name ends in `Role`, in the engine's package or below it, with a constructor without parameters.
public interface RoleProvider {

  /// The role's definition. Called whenever the engine is created, so it should be cheap.
  RoleDefinition definition();
}
