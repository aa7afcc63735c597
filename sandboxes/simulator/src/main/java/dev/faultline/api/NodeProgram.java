package dev.faultline.api;

/// A program that runs on one node. All callbacks come from one thread, one at a time.
///
/// After a crash a *new object* is created, and its `start` is called. Only state on the {@link
/// Disk} survives.
public interface NodeProgram {

  /// The node starts, for the first time or after a crash.
  void start(Context context);

  /// A message from `from` has arrived.
  void onMessage(NodeId from, Payload message, Context context);

  /// A timer has fired. Timers that were set before a crash never fire.
  void onTimer(Payload tag, Context context);
}
