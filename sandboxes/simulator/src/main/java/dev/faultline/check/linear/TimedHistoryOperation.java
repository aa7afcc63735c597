package dev.faultline.check.linear;

/// One operation of a history, with its invocation and response times. Times are of any one clock;
/// calls that touch count as overlapping.
///
/// @param to when it was answered, or [#UNANSWERED]
public record TimedHistoryOperation(String key, RegisterAccess access, long from, long to) {

  /// Marks a call without a response: it takes effect at any time after its invocation, or never.
  public static final long UNANSWERED = Long.MAX_VALUE;

  public TimedHistoryOperation {
    if (to < from) {
      throw new IllegalArgumentException(
          "key '%s': %s is answered at %d, before it begins at %d; use one clock for both"
              .formatted(key, access, to, from));
    }
  }

  /// Whether the call has a response.
  public boolean isAnswered() {
    return to != UNANSWERED;
  }
}
