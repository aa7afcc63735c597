package dev.faultline.teaching.lti;

import dev.faultline.teaching.course.grade.AssignmentGrade;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The tables of line items, which are the columns of a learning platform's gradebook (LTI), and of
/// the scores sent to them.
@Repository
final class LtiScoreTable {
  private static final String RETRY =
      "update lti_score set is_rejected = false, failures = 1 where failures > 0 and ";

  private final JdbcClient jdbc;

  record LtiLineItem(UUID id, UUID platform, String url, UUID assignment) {}

  record ExcusedLearner(String learner, String assignment) {}

  /// A score that was sent earlier and no longer applies.
  ///
  /// @param percent for display; `?` if the last attempt was to clear it
  record OutdatedScore(
      UUID lineItem,
      UUID member,
      String assignment,
      String learner,
      String percent,
      String problem) {
    /// Identifies it in a form.
    public String key() {
      return lineItem + "/" + member;
    }
  }

  LtiScoreTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// Records which assignment's grades go to the line item at `url`, if any. Its scores are kept,
  /// since they say what the platform shows.
  void link(UUID course, UUID platform, String url, Optional<UUID> assignment) {
    jdbc.sql(
            "insert into lti_line_item (id, course, platform, url) values (?, ?, ?, ?) on conflict do nothing")
        .params(UUID.randomUUID(), course, platform, url)
        .update();
    jdbc.sql("update lti_line_item set assignment = ?, course = ? where platform = ? and url = ?")
        .param(assignment.orElse(null))
        .params(course, platform, url)
        .update();
    assignment.ifPresent(
        it -> jdbc.sql("delete from lti_ungraded_link where assignment = ?").param(it).update());
  }

  /// Records a launch without a line item, unless another activity receives the grades.
  void markUngraded(UUID assignment) {
    if (jdbc.sql("select id from lti_line_item where assignment = ?")
        .param(assignment)
        .query()
        .singleColumn()
        .isEmpty()) {
      jdbc.sql("insert into lti_ungraded_link (assignment) values (?) on conflict do nothing")
          .param(assignment)
          .update();
    }
  }

  /// Whether `assignment` is ungraded and this is the first call to report it.
  boolean reportUngraded(UUID assignment) {
    return jdbc.sql(
                "update lti_ungraded_link set is_reported = true where assignment = ? and not is_reported")
            .param(assignment)
            .update()
        == 1;
  }

  /// The titles of the assignments that were launched without a line item.
  List<String> ungradedTitles(UUID course) {
    return jdbc.sql(
            "select a.title from lti_ungraded_link u join assignment a on a.id = u.assignment where a.course = ? order by a.due_at, a.title")
        .param(course)
        .query(String.class)
        .list();
  }

  void unlink(UUID lineItem) {
    jdbc.sql("update lti_line_item set assignment = null where id = ?").param(lineItem).update();
  }

  /// Restarts the retries of a line item's failed scores.
  void retryLineItem(UUID lineItem) {
    jdbc.sql(RETRY + "line_item = ?").param(lineItem).update();
  }

  /// Restarts the retries of a member's failed scores.
  void retryMember(UUID member) {
    jdbc.sql(RETRY + "member = ?").param(member).update();
  }

  /// Allows an outdated score to be replaced, or else leaves the platform's grade. Returns whether
  /// it was undecided.
  boolean decide(UUID lineItem, UUID member, boolean clear) {
    String row = " where line_item = ? and member = ? and clearing ";
    String forget =
        "clearing = 'NONE', kind = 'BLANK', percent = 0, failures = 0, problem = '', is_rejected = false";
    List<String> changes =
        clear
            ? List.of("clearing = 'APPROVED'" + row + "in ('ASKED', 'CHANGED')")
            : List.of(forget + row + "= 'ASKED'", "clearing = 'KEPT'" + row + "= 'CHANGED'");
    return changes.stream()
        .anyMatch(
            it -> jdbc.sql("update lti_score set " + it).params(lineItem, member).update() == 1);
  }

  /// The excusals in assignments that return grades. LTI has no way to send one.
  List<ExcusedLearner> excused(UUID course) {
    return jdbc.sql(
            """
            select m.name as learner, a.title as assignment
            from assignment a join excusal e on e.assignment = a.id join course_member m on m.id = e.member
            where a.course = ? and m.status = 'ACTIVE' and m.course_role = 'LEARNER' and not m.is_test_user
              and exists (select 1 from lti_line_item l where l.assignment = a.id)
            order by a.due_at, a.id, lower(m.name)
            """)
        .param(course)
        .query(ExcusedLearner.class)
        .list();
  }

  /// The outdated scores of the course's learners that an instructor has yet to decide on.
  List<OutdatedScore> undecided(UUID course) {
    return jdbc.sql(
            """
            select s.*, a.title, m.name from lti_line_item l join assignment a on a.id = l.assignment
              join lti_score s on s.line_item = l.id join course_member m on m.id = s.member
            where l.course = ? and s.clearing in ('ASKED', 'CHANGED') and m.course_role = 'LEARNER' and not m.is_test_user
            order by a.due_at, l.url, lower(m.name)
            """)
        .param(course)
        .query((row, _) ->
            new OutdatedScore(
                row.getObject("line_item", UUID.class),
                row.getObject("member", UUID.class),
                row.getString("title"),
                row.getString("name"),
                row.getString("kind").equals("BLANK")
                    ? "?"
                    : AssignmentGrade.format(row.getDouble("percent")),
                row.getString("problem")))
        .list();
  }

  /// The courses that have line items.
  List<UUID> courses() {
    return jdbc.sql("select distinct course from lti_line_item where assignment is not null")
        .query(UUID.class)
        .list();
  }

  List<LtiLineItem> lineItems(UUID course) {
    return jdbc.sql(
            "select l.* from lti_line_item l join assignment a on a.id = l.assignment where a.course = ? order by a.due_at, l.url")
        .param(course)
        .query(LtiLineItem.class)
        .list();
  }

  /// By member.
  Map<UUID, LtiScore> scores(UUID lineItem) {
    Map<UUID, LtiScore> scores = new HashMap<>();
    jdbc.sql("select * from lti_score where line_item = ?")
        .param(lineItem)
        .query(row -> {
          scores.put(
              row.getObject("member", UUID.class),
              new LtiScore(
                  new LtiGrade(
                      row.getObject("assignment", UUID.class),
                      LtiGrade.LtiGradeKind.valueOf(row.getString("kind")),
                      row.getDouble("percent")),
                  row.getObject("sent_at", OffsetDateTime.class).toInstant(),
                  row.getInt("failures"),
                  row.getString("problem"),
                  row.getBoolean("is_rejected"),
                  LtiScore.Clearing.valueOf(row.getString("clearing"))));
        });
    return scores;
  }

  void save(UUID lineItem, UUID member, LtiScore score) {
    List<Object> values =
        List.of(
            score.grade().assignment(),
            score.grade().kind().name(),
            score.grade().percent(),
            score.isRejected(),
            score.sentAt().atOffset(ZoneOffset.UTC),
            score.failures(),
            score.problem(),
            score.clearing().name(),
            lineItem,
            member);
    String update =
        "update lti_score set assignment = ?, kind = ?, percent = ?, is_rejected = ?, sent_at = ?, failures = ?, problem = ?, clearing = ? where line_item = ? and member = ?";
    if (jdbc.sql(update).params(values).update() == 0) {
      jdbc.sql(
              "insert into lti_score (assignment, kind, percent, is_rejected, sent_at, failures, problem, clearing, line_item, member) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")
          .params(values)
          .update();
    }
  }
}
