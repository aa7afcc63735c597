package dev.faultline.sim.flow;

import java.util.Locale;

/// The health of a station. It applies to work that begins from now on.
///
/// @param slowdown the factor on service times
/// @param errorPercent the percentage of calls that fail immediately
public record QueueingStationHealth(State state, int slowdown, int errorPercent) {

  /// No faults.
  public static final QueueingStationHealth HEALTHY = new QueueingStationHealth(State.UP, 1, 0);

  /// It is not part of the system just now.
  public static final QueueingStationHealth ABSENT = new QueueingStationHealth(State.ABSENT, 1, 0);

  /// Multiplies the service time.
  public static final FlowFault.Kind SLOW =
      new FlowFault.Kind("slow", FlowParameter.of("slowness", 10, 2, 3, 5, 10, 20, 50, 100));

  /// A percentage of calls fail immediately.
  public static final FlowFault.Kind ERRORS =
      new FlowFault.Kind(
          "errors", FlowParameter.of("errors", 100, 1, 2, 5, 10, 25, 50, 75, 90, 100));

  /// See [State#DOWN].
  public static final FlowFault.Kind DOWN = new FlowFault.Kind("down");

  /// See [State#HUNG].
  public static final FlowFault.Kind HANG = new FlowFault.Kind("hang");

  /// Whether it works.
  public enum State {
    UP,
    /// It takes calls and answers none. Those that it has begun fail when that is over.
    HUNG,
    /// Calls in progress have failed, and all others are refused.
    DOWN,
    /// It finishes accepted calls, and refuses new ones.
    ABSENT
  }

  /// The health of `target` at a time, given the four faults above.
  public static QueueingStationHealth of(TrafficScript script, int target, long atMicros) {
    State alive = script.amount(HANG, target, atMicros) > 0 ? State.HUNG : State.UP;
    return new QueueingStationHealth(
        script.amount(DOWN, target, atMicros) > 0 ? State.DOWN : alive,
        Math.max(1, script.amount(SLOW, target, atMicros)),
        script.amount(ERRORS, target, atMicros));
  }

  /// Equality for per-request use, where a record's own `equals` is too slow.
  public boolean is(QueueingStationHealth other) {
    return state == other.state && slowdown == other.slowdown && errorPercent == other.errorPercent;
  }

  /// The worst symptom as one word, for `health.WORD` in the kernel's bundle: `well`, `slow`,
  /// `errors`, `hung`, `down` or `absent`.
  public String word() {
    if (state != State.UP) {
      return state.name().toLowerCase(Locale.ROOT);
    }
    if (errorPercent > 0) {
      return "errors";
    }
    return slowdown > 1 ? "slow" : "well";
  }
}
