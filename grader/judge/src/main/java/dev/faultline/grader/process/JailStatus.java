package dev.faultline.grader.process;

import java.util.List;

/// The jail layers that are in force around the processes that handle learners' code.
///
/// @param isKnown whether both a compiler and a runner have reported their layers, and any
///   self-test has ended
/// @param active names of the layers that are active in every process that should have them
/// @param missing the others, each with the process that lacks it and why
public record JailStatus(boolean isKnown, List<String> active, List<String> missing) {

  public JailStatus {
    active = List.copyOf(active);
    missing = List.copyOf(missing);
  }

  /// Whether all layers are known to be active.
  public boolean isComplete() {
    return isKnown && missing.isEmpty();
  }
}
