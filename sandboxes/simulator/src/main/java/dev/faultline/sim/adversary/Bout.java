package dev.faultline.sim.adversary;

import java.util.List;

/// The former name of [FuzzSpec], kept for existing engines.
@Deprecated
public interface Bout extends FuzzSpec {

  /// See [FuzzSpec#nodes].
  static List<Integer> nodes(int first, int count) {
    return FuzzSpec.nodes(first, count);
  }
}
