package dev.faultline.custom.run;

import dev.faultline.custom.SpecDescription;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Strategy;

/// A built-in engine that also runs custom exercises, whose specs implement an interface of its
/// own. Its methods throw [SpecException] if the spec has a mistake.
public interface SpecHost {

  /// A loaded spec.
  interface Hosted {
    /// The engine whose only role is the spec's.
    Engine engine();

    /// Tries the spec out, and tells what it declares.
    ///
    /// @param reference from [Engine#strategy]
    SpecDescription describe(Strategy reference, long stepBudget);
  }

  /// Loads a spec as the engine `name`.
  ///
  /// @param spec creates the author's spec, and so must be called through a [SpecCaller]
  Hosted load(String name, int version, Strategy spec);
}
