package dev.faultline.sim.cast;

import dev.faultline.sim.Property;
import dev.faultline.sim.kit.PropertyDefinition;

/// The former name of [PropertyDefinition], kept for existing engines.
@Deprecated
public interface Must extends PropertyDefinition {

  /// See [PropertyDefinition#safety].
  static Must always(String name) {
    return new One(name, Property.Kind.SAFETY);
  }

  /// See [PropertyDefinition#liveness].
  static Must inTheEnd(String name) {
    return new One(name, Property.Kind.LIVENESS);
  }

  /// A property that is not an enum constant.
  record One(String name, Property.Kind kind) implements Must {}
}
