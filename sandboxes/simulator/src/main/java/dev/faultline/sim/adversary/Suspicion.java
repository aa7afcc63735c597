package dev.faultline.sim.adversary;

import dev.faultline.api.Payload;

/// Inspects the messages of one run for states that are not failures, but often precede one. The
/// fuzzer explores many variants from there; no verdict depends on it.
@FunctionalInterface
public interface Suspicion {

  /// Whether `message`, which is being sent, indicates such a state.
  boolean isSuspicious(Payload message);
}
