package dev.faultline.sim.kit;

import dev.faultline.sim.Broken;
import dev.faultline.sim.Named;
import dev.faultline.sim.Property;
import dev.faultline.sim.Property.Kind;
import dev.faultline.sim.Sentence;

/// Defines a property that a monitor checks. Where there are many, they are an enum, whose
/// constants' names are their names in exercises: `EXECUTED_ONCE` is `executed-once`.
public interface PropertyDefinition {

  /// The constant's name.
  String name();

  /// When it must hold.
  Kind kind();

  /// The kernel's representation.
  default Property property() {
    return new Property(Named.idOf(name()), kind());
  }

  /// A violation of this property at `node`, with the parameters of [Broken].
  default Broken violation(int node, int event, Sentence message) {
    return new Broken(property(), node, event, message);
  }

  /// A property that must hold at every moment.
  ///
  /// @param name in exercises, such as `executed-once`
  static PropertyDefinition safety(String name) {
    return new One(name, Kind.SAFETY);
  }

  /// A property that must hold once faults have stopped for long enough.
  ///
  /// @param name in exercises, such as `answered`
  static PropertyDefinition liveness(String name) {
    return new One(name, Kind.LIVENESS);
  }

  /// A definition outside an enum.
  record One(String name, Kind kind) implements PropertyDefinition {}
}
