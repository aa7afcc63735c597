package dev.faultline.api;

import java.util.random.RandomGenerator;

/// A strategy's access to time, random numbers, messages, timers, the disk and the log.
///
/// It is valid only during the callback that received it.
public interface Context {

  /// The node that this strategy runs on.
  NodeId self();

  /// The number of nodes, including this one. To list them, use `new NodeId(i)` for each `i` from 0
  /// to `nodeCount() - 1`.
  int nodeCount();

  /// This node's clock, in microseconds since the start of the run.
  long nowMicros();

  /// This node's random number generator. It gives the same numbers in every run of a scenario.
  RandomGenerator random();

  /// Sends `message` to `to`. The scenario may drop, delay, duplicate or reorder it. A node may
  /// send to itself.
  ///
  /// @throws IllegalArgumentException when there is no node `to`
  void send(NodeId to, Payload message);

  /// Schedules a call of `onTimer` with `tag` after `delayMicros`. A crash cancels all timers.
  ///
  /// @throws IllegalArgumentException when `delayMicros` is negative
  void setTimer(long delayMicros, Payload tag);

  /// This node's disk.
  Disk disk();

  /// Writes a debug line to the trace. It does not affect the verdict.
  void log(String line);
}
