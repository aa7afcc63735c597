package dev.faultline.sim.search;

/// The limits of a search. All are counts, so the result is the same on every machine.
///
/// @param steps metered steps of the programs under test, plus one per transition, encoded word and
///   monitored message
/// @param stepsPerCall metered steps of one callback; exceeding it violates termination, the only
///   liveness property checked
/// @param states global states
/// @param depth transitions on one path
/// @param words eight-byte words for stored node, network and monitor states; actual memory use is
///   about double
public record ModelCheckLimits(long steps, long stepsPerCall, int states, int depth, long words) {

  /// The upper bound on any state limit; each state takes about 60 bytes.
  public static final int MAX_STATES = 1 << 24;

  /// For tests and small machines.
  public static final ModelCheckLimits SMALL =
      new ModelCheckLimits(500_000_000, 1_000_000, 2_000_000, 1_000, 1 << 26);

  public ModelCheckLimits {
    if (steps < 1
        || stepsPerCall < 1
        || depth < 1
        || states < 1
        || states > MAX_STATES
        || words < 1) {
      throw new IllegalArgumentException(
          "limits of %d steps, %d a call, %d states (at most %d), depth %d, %d words are invalid"
              .formatted(steps, stepsPerCall, states, MAX_STATES, depth, words));
    }
  }

  /// A copy with another state limit.
  public ModelCheckLimits withStates(int max) {
    return new ModelCheckLimits(steps, stepsPerCall, max, depth, words);
  }

  /// A copy with another depth limit.
  public ModelCheckLimits withDepth(int max) {
    return new ModelCheckLimits(steps, stepsPerCall, states, max, words);
  }

  /// A copy with other step limits.
  public ModelCheckLimits withSteps(long max, long perCall) {
    return new ModelCheckLimits(max, perCall, states, depth, words);
  }

  /// A copy with another memory limit.
  public ModelCheckLimits withWords(long max) {
    return new ModelCheckLimits(steps, stepsPerCall, states, depth, max);
  }
}
