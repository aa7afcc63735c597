package dev.faultline.sim;

import java.util.List;

/// The former name of [ManualRequests], kept for existing engines.
@Deprecated
public record Asking(List<Integer> nodes, List<String> wishes) {

  @Deprecated
  public Asking {
    nodes = List.copyOf(nodes);
    wishes = List.copyOf(wishes);
  }

  @Deprecated
  public Asking(ManualRequests allowed) {
    this(allowed.nodes(), allowed.requests());
  }

  /// See [ManualRequests#like].
  @Deprecated
  public static Asking like(List<Preset> presets, String role, Plan plan) {
    return new Asking(ManualRequests.like(presets, role, plan));
  }
}
