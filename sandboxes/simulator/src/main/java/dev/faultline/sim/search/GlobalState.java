package dev.faultline.sim.search;

import dev.faultline.api.NodeProgram;
import org.jspecify.annotations.Nullable;

/// A state of the whole model, as a {@link ModelCheckInvariant} sees it.
public interface GlobalState {

  /// The program of `node`, or null if it is down. It is shared between states and must not be
  /// modified.
  @Nullable NodeProgram program(int node);

  /// How often `node` has crashed.
  int incarnation(int node);
}
