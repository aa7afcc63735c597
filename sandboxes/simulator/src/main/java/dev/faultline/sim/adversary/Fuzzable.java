package dev.faultline.sim.adversary;

import dev.faultline.sim.Engine;
import java.util.Optional;

/// An optional interface of an {@link Engine} that has roles which can be fuzzed.
public interface Fuzzable {

  /// The fuzzing specifications of `role`; empty if it has none.
  ///
  /// @throws IllegalArgumentException when there is no such role
  default Optional<FuzzSpecFactory> fuzzSpecs(String role) {
    return arena(role);
  }

  /// The fuzzing specifications of a role of `engine`.
  static Optional<FuzzSpecFactory> fuzzSpecs(Engine engine, String role) {
    return engine instanceof Fuzzable fuzzable ? fuzzable.fuzzSpecs(role) : Optional.empty();
  }

  /// The former name of [#fuzzSpecs].
  @Deprecated
  default Optional<FuzzSpecFactory> arena(String role) {
    throw new UnsupportedOperationException(getClass().getName() + " must implement fuzzSpecs");
  }

  /// The former name of [#fuzzSpecs].
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // This module has no dependencies.
  static Optional<FuzzSpecFactory> arena(Engine engine, String role) {
    return fuzzSpecs(engine, role);
  }
}
