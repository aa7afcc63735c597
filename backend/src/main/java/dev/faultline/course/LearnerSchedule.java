package dev.faultline.course;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// One learner's times for an assignment.
///
/// @param dueAt includes their extension
/// @param lateUntil the end of their last late day
/// @param endsAt the end of the last late day of the whole class, extensions included
/// @param resultsAt when their quiz results appear
/// @param minutes their time limit; 0 if there is none
/// @param startedAt when they started the timer
public record LearnerSchedule(
    Instant dueAt,
    Instant lateUntil,
    Instant endsAt,
    Instant resultsAt,
    int minutes,
    Optional<Instant> startedAt) {

  /// The last moment at which their work counts. Like a deadline, a timer includes its whole last
  /// minute.
  public Instant closesAt() {
    return startedAt
        .filter(_ -> minutes > 0)
        .map(it ->
            it.truncatedTo(ChronoUnit.MINUTES)
                .plus(Duration.ofMinutes(minutes + 1L))
                .minus(1, ChronoUnit.MICROS))
        .filter(lateUntil::isAfter)
        .orElse(lateUntil);
  }

  public boolean awaitsStart() {
    return minutes > 0 && startedAt.isEmpty();
  }
}
