package dev.faultline.sim.kit;

import dev.faultline.api.Context;
import dev.faultline.api.NodeProgram;
import dev.faultline.api.Payload;

/// An engine's own node that only responds to messages: it does nothing at its start, and sets no
/// timers.
@FunctionalInterface
public interface PassiveNode extends NodeProgram {

  @Override
  default void start(Context context) {}

  @Override
  default void onTimer(Payload tag, Context context) {}
}
