package dev.faultline.sim.adversary;

import dev.faultline.sim.Sentence;
import org.jspecify.annotations.Nullable;

/// The shares of a custom exercise's fuzzed runs that showed nothing, rounded up.
///
/// @param undecidedPercent those that a check could not decide
/// @param unfairPercent those that the reference failed too
public record SkippedRuns(int undecidedPercent, int unfairPercent) {
  public static final SkippedRuns NONE = new SkippedRuns(0, 0);

  private static final String KEY = "adversary.skipped";

  /// Whether `reason`, the message of an inconclusive run, is that a spec could not decide it.
  public static boolean isUndecided(@Nullable Sentence reason) {
    return reason != null && reason.key().startsWith("spec.");
  }

  /// The shares that a [#passMessage] states; none for any other message.
  public static SkippedRuns of(@Nullable Sentence message) {
    if (message == null
        || !message.key().equals(KEY)
        || message.arguments().size() != 2
        || !message.arguments().stream().allMatch(it -> it.matches("[0-9]{1,3}"))) {
      return NONE;
    }
    return new SkippedRuns(
        Integer.parseInt(message.arguments().getFirst()),
        Integer.parseInt(message.arguments().getLast()));
  }

  /// The greater of each share. The result does not depend on how runners divide the sessions.
  public SkippedRuns max(SkippedRuns other) {
    return new SkippedRuns(
        Math.max(undecidedPercent, other.undecidedPercent),
        Math.max(unfairPercent, other.unfairPercent));
  }

  /// The message for a pass. It omits the run count, since most runs are hidden.
  public Sentence passMessage() {
    return equals(NONE)
        ? Sentence.of("adversary.held")
        : Sentence.of(KEY, undecidedPercent, unfairPercent);
  }
}
