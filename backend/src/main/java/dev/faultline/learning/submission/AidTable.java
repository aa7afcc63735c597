package dev.faultline.learning.submission;

import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The columns of the table of submissions that say whether a learner had *aid*: the steps of a
/// stage, the diagnosis of a failure, a hint or a worked solution.
///
/// Aid counts for the rest of a *round*, which is the work on an exercise since the learner last
/// began it from the starter. The learner's browser reports it, so it never affects a mark.
@Repository
public final class AidTable {

  /// An SQL condition about a submission `s`: it belongs to its author's current round.
  private static final String IS_IN_ROUND =
      """
      not exists (select 1 from submission r
        where r.visitor = s.visitor and r.exercise = s.exercise and r.restarted_at >= s.created_at)\
      """;

  private final JdbcClient jdbc;

  AidTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// A passing submission of which it is known whether it was aided.
  public record Pass(
      String exercise, boolean isAided, boolean isInRound, OffsetDateTime createdAt) {}

  /// Records whether the new `submission` is aided. That stays unknown if the round has no known
  /// aid, but has a submission without a report, such as one from an IDE.
  ///
  /// @param sawAid what the browser reports
  public void record(StoredSubmission submission, boolean sawAid) {
    jdbc.sql(
            """
            update submission set is_aided = case
              when :sawAid or exists (select 1 from %1$s and s.is_aided) or exists (
                select 1 from solution_reveal s where s.visitor = :visitor and s.exercise = :exercise and %2$s)
                then true
              when not exists (select 1 from %1$s and s.is_aided is null and s.id <> :id
                and not exists (select 1 from submission_preview where preview = s.id))
                then false end
            where id = :id
            """
                .formatted(
                    "submission s where s.visitor = :visitor and s.exercise = :exercise and "
                        + IS_IN_ROUND,
                    IS_IN_ROUND))
        .param("sawAid", sawAid)
        .param("visitor", submission.visitor())
        .param("exercise", submission.exercise())
        .param("id", submission.id())
        .update();
  }

  /// Empty if it is not known.
  public Optional<Boolean> isAided(UUID submission) {
    return jdbc.sql("select is_aided from submission where id = ? and is_aided is not null")
        .param(submission)
        .query(Boolean.class)
        .optional();
  }

  public boolean isInRound(UUID submission) {
    return jdbc.sql("select count(*) > 0 from submission s where id = ? and " + IS_IN_ROUND)
        .param(submission)
        .query(Boolean.class)
        .single();
  }

  public List<Pass> passes(UUID visitor) {
    return jdbc.sql(
            """
            select exercise, is_aided, %s as is_in_round, created_at from submission s
            where visitor = ? and mode = 'submit' and is_aided is not null
              and exists (select 1 from verdict where submission = s.id and kind = 'passed')
            """
                .formatted(IS_IN_ROUND))
        .param(visitor)
        .query(Pass.class)
        .list();
  }

  /// Ends the current round of `visitor` in `exercise`.
  public void restart(UUID visitor, String exercise, OffsetDateTime now) {
    jdbc.sql(
            """
            update submission set restarted_at = :now where id = (
              select id from submission where visitor = :visitor and exercise = :exercise
              order by created_at desc, id fetch first 1 row only)
            """)
        .param("now", now)
        .param("visitor", visitor)
        .param("exercise", exercise)
        .update();
  }
}
