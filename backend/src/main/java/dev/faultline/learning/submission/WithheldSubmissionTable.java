package dev.faultline.learning.submission;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The *withheld* submissions: those that are not graded until their assignment's deadline, so that
/// no page or export can reveal a hidden result. Each has a *preview*, a second submission of the
/// same code that runs only the visible scenarios, and is graded immediately.
@Repository
public final class WithheldSubmissionTable {

  private final JdbcClient jdbc;

  public record WithheldSubmission(UUID id, UUID visitor, String exercise) {}

  WithheldSubmissionTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// Lets `submission` replace the visitor's older withheld ones, if its assignment says so. Call
  /// it in a transaction.
  ///
  /// A team's older one is replaced only if the new one counts for all of the same members.
  void supersedeOlder(StoredSubmission submission) {
    // In the `case`, a team's submission (`is_shared`) must be replaceable, and each of its
    // attempts must have one of the new submission for the same member and assignment. An
    // individual's must be the submitter's own, and count for at most one assignment.
    List<UUID> older =
        jdbc.sql(
                """
                select s.id from submission s join withheld_submission w on w.submission = s.id
                where s.exercise = :exercise and s.created_at < :at
                  and (select replaces_older from submission_preview where submission = :id)
                  and case when exists (select 1 from recorded_attempt where submission = s.id and is_shared)
                    then (select replaces_older from submission_preview where submission = s.id)
                      and not exists (select 1 from recorded_attempt r where r.submission = s.id and not exists (
                        select 1 from recorded_attempt n
                        where n.submission = :id and n.member = r.member and n.assignment = r.assignment))
                    else (select count(*) from recorded_attempt where submission = s.id) < 2
                      and s.visitor in (:visitors) end
                """)
            .param("exercise", submission.exercise())
            .param("at", submission.createdAt().atOffset(ZoneOffset.UTC))
            .param("id", submission.id())
            .param("visitors", submitterAccounts(submission))
            .query(UUID.class)
            .list();
    for (UUID id : older) {
      if (remove(id)) {
        jdbc.sql("update submission set superseded_by = ? where id = ?")
            .params(submission.id(), id)
            .update();
      }
    }
  }

  /// Withholds again the submissions that `newer` has replaced.
  void reviveOlder(StoredSubmission newer) {
    String replaced =
        " where exercise = :exercise and superseded_by = :id and id in (select submission from submission_preview)";
    for (String start :
        List.of(
            "insert into withheld_submission (submission) select id from submission",
            "update submission set superseded_by = null")) {
      jdbc.sql(start + replaced)
          .param("exercise", newer.exercise())
          .param("id", newer.id())
          .update();
    }
  }

  /// Withholds `submission`. Call it in a transaction.
  ///
  /// @param replacesOlder whether it replaces older withheld ones if its preview compiles
  public void add(UUID submission, UUID preview, boolean replacesOlder) {
    jdbc.sql("insert into withheld_submission (submission) values (?)").param(submission).update();
    jdbc.sql(
            "insert into submission_preview (submission, preview, replaces_older) values (?, ?, ?)")
        .params(submission, preview, replacesOlder)
        .update();
  }

  /// The preview of a submission that is or was withheld.
  public Optional<UUID> previewOf(UUID submission) {
    return jdbc.sql("select preview from submission_preview where submission = ?")
        .param(submission)
        .query(UUID.class)
        .optional();
  }

  /// The submission whose preview is `preview`.
  public Optional<UUID> previewedBy(UUID preview) {
    return jdbc.sql("select submission from submission_preview where preview = ?")
        .param(preview)
        .query(UUID.class)
        .optional();
  }

  /// Whether `submission` replaces older withheld ones if its preview compiles.
  public boolean replacesOlder(UUID submission) {
    return jdbc.sql("select replaces_older from submission_preview where submission = ?")
        .param(submission)
        .query(Boolean.class)
        .optional()
        .orElse(false);
  }

  public boolean contains(UUID id) {
    return jdbc.sql("select count(*) from withheld_submission where submission = ?")
            .param(id)
            .query(Integer.class)
            .single()
        > 0;
  }

  /// The withheld submissions that no queued preview can still replace or reject.
  public List<WithheldSubmission> previewed() {
    return jdbc.sql(
            """
            select s.id, s.visitor, s.exercise from withheld_submission w join submission s on s.id = w.submission
            where not exists (
              select 1 from submission other join submission_preview p on p.preview = other.id
                join grading_job j on j.submission = other.id
              where other.visitor = s.visitor and other.exercise = s.exercise and not j.is_set_aside)
            """)
        .query(WithheldSubmission.class)
        .list();
  }

  /// Stops withholding the submission, and returns whether it was still withheld.
  public boolean remove(UUID id) {
    return jdbc.sql("delete from withheld_submission where submission = ?").param(id).update() == 1;
  }

  /// The submitter's account, and any that they deleted before rejoining the course.
  private List<UUID> submitterAccounts(StoredSubmission submission) {
    return jdbc.sql(
            """
            select visitor from submission where id = :id
            union select s.visitor from (
                select id from course_member where visitor = :visitor
                union select member from recorded_attempt where submission = :id and not is_shared) m
              join recorded_attempt r on r.member = m.id join submission s on s.id = r.submission
            where not r.is_shared
            """)
        .param("id", submission.id())
        .param("visitor", submission.visitor())
        .query(UUID.class)
        .list();
  }
}
