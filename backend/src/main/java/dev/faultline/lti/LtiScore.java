package dev.faultline.lti;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;

/// The latest attempt to send one grade.
///
/// @param sentAt the score's timestamp, in whole seconds
/// @param failures the attempts in a row that the platform has not confirmed
/// @param problem why the last one failed; empty while its outcome is unknown
/// @param isRejected whether the retries have ended
record LtiScore(LtiGrade grade, Instant sentAt, int failures, String problem, boolean isRejected) {
  private static final Duration FIRST_DELAY = Duration.ofMinutes(1);
  private static final int MAX_DOUBLINGS = 8;
  private static final int MAX_REFUSED_ATTEMPTS = 10;

  /// The attempt that is due at `now` for this grade, if any. It counts as a failure until it is
  /// confirmed.
  static Optional<LtiScore> next(Optional<LtiScore> last, LtiGrade grade, Instant now) {
    Instant second = now.truncatedTo(ChronoUnit.SECONDS);
    if (last.isEmpty()) {
      return grade.kind() == LtiGrade.LtiGradeKind.BLANK
          ? Optional.empty()
          : Optional.of(new LtiScore(grade, second, 1, "", /* isRejected= */ false));
    }
    LtiScore old = last.get();
    if (old.grade.equals(grade)
        && (old.failures == 0 || old.isRejected || now.isBefore(old.retryAt()))) {
      return Optional.empty();
    }
    // Moodle compares whole seconds, and rejects a score that is not later than the one it has.
    Instant sentAt = second.isAfter(old.sentAt) ? second : old.sentAt.plusSeconds(1);
    return Optional.of(new LtiScore(grade, sentAt, old.failures + 1, "", /* isRejected= */ false));
  }

  Instant retryAt() {
    return sentAt.plus(FIRST_DELAY.multipliedBy(1L << Math.clamp(failures - 1L, 0, MAX_DOUBLINGS)));
  }

  /// Whether the platform may still show a grade for work that this tool sent.
  boolean mayHaveLeftGrade() {
    return switch (grade.kind()) {
      case GRADED -> true;
      case MISSED -> false;
      case BLANK -> failures > 0;
    };
  }

  LtiScore confirmed() {
    return new LtiScore(grade, sentAt, 0, "", /* isRejected= */ false);
  }

  LtiScore failed(String reason) {
    return new LtiScore(grade, sentAt, failures, reason, /* isRejected= */ false);
  }

  /// Moodle responds with 400 for a user who is not enrolled, and Canvas with 422. A 403 or 404 can
  /// mean a deleted activity, but also a proxy during maintenance.
  LtiScore refused(int status, String reason) {
    boolean isFinal =
        status == 400
            || status == 422
            || (Set.of(403, 404, 410).contains(status) && failures >= MAX_REFUSED_ATTEMPTS);
    return new LtiScore(grade, sentAt, failures, reason, isFinal);
  }
}
