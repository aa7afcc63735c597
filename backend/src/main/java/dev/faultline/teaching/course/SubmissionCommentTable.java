package dev.faultline.teaching.course;

import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The comments that staff have written on learners' submissions.
@Repository
public final class SubmissionCommentTable {

  private final JdbcClient jdbc;
  private final Clock clock;

  SubmissionCommentTable(JdbcClient jdbc, Clock clock) {
    this.jdbc = jdbc;
    this.clock = clock;
  }

  /// One comment.
  ///
  /// @param author empty if that member has been erased
  public record SubmissionComment(
      UUID submission,
      String exercise,
      Instant submittedAt,
      String author,
      String text,
      Instant at) {}

  public void add(CourseMember author, CourseMember learner, UUID submission, String text) {
    jdbc.sql(
            "insert into submission_comment (id, member, submission, author, body, created_at) values (?, ?, ?, ?, ?, ?)")
        .params(
            UUID.randomUUID(),
            learner.id(),
            submission,
            author.id(),
            text,
            OffsetDateTime.now(clock))
        .update();
  }

  /// The comments on the work of `learner` and their teams, oldest first.
  public List<SubmissionComment> of(CourseMember learner) {
    return jdbc.sql(
            """
            select s.id as submission, s.exercise, s.created_at as submitted_at,
              coalesce(a.name, '') as author, c.body as text, c.created_at as at
            from submission_comment c join submission s on s.id = c.submission
              left join course_member a on a.id = c.author
            where c.id in (select id from submission_comment where member = :member
              union select t.id from recorded_attempt r join submission_comment t on t.submission = r.submission
                join course_member m on m.id = t.member
              where r.member = :member and m.course = :course)
            order by c.created_at
            """)
        .param("member", learner.id())
        .param("course", learner.course())
        .query(SubmissionComment.class)
        .list();
  }
}
