package dev.faultline.sim.search;

/// The message delivery, timer and crash behaviour of a model.
///
/// @param delivery how often a message may arrive
/// @param timers the order in which a node's timers fire
/// @param crashes the maximum total number of crashes
/// @param survival which unsynced writes may survive a crash
public record ModelCheckFaultModel(
    Delivery delivery, TimerOrder timers, int crashes, Survival survival) {

  /// Maximum number of crashes in a model.
  public static final int MAX_CRASHES = 8;

  public ModelCheckFaultModel {
    if (crashes < 0 || crashes > MAX_CRASHES) {
      throw new IllegalArgumentException(
          "crashes: %d is not in [0, %d]".formatted(crashes, MAX_CRASHES));
    }
  }

  /// How often a message may arrive. In both modes messages arrive in any order or never, since a
  /// lost message looks like a delayed one.
  public enum Delivery {
    /// Any number of times: the network is the set of all messages ever sent.
    AGAIN,
    /// At most once.
    ONCE
  }

  /// The order in which a node's timers fire.
  public enum TimerOrder {
    /// Any order.
    ANY,
    /// A timer fires before any later one of equal or longer duration.
    BY_DURATION,
    /// Timers never fire.
    NEVER
  }

  /// Which unsynced writes may survive a crash.
  public enum Survival {
    /// Any prefix, with puts ordered before appends.
    OLDEST,
    /// Any subset.
    ANY
  }

  /// Messages may be duplicated, timers fire in any order, and no node crashes.
  public static ModelCheckFaultModel plain() {
    return new ModelCheckFaultModel(Delivery.AGAIN, TimerOrder.ANY, 0, Survival.OLDEST);
  }

  /// A copy with another delivery mode.
  public ModelCheckFaultModel with(Delivery other) {
    return new ModelCheckFaultModel(other, timers, crashes, survival);
  }

  /// A copy with another timer order.
  public ModelCheckFaultModel with(TimerOrder other) {
    return new ModelCheckFaultModel(delivery, other, crashes, survival);
  }

  /// A copy with other crash settings.
  public ModelCheckFaultModel withCrashes(int max, Survival survivors) {
    return new ModelCheckFaultModel(delivery, timers, max, survivors);
  }
}
