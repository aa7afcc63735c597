package dev.faultline.lti;

import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The tables of line items and of the scores sent to them.
@Repository
final class LtiScoreTable {
  private static final String RETRY =
      "update lti_score set is_rejected = false, failures = 1 where failures > 0 and ";

  private final JdbcClient jdbc;

  record LtiLineItem(UUID id, UUID platform, String url, UUID assignment) {}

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
        .query((row, _) -> row.getString(1))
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

  /// The courses that have line items.
  List<UUID> courses() {
    return jdbc.sql("select distinct course from lti_line_item where assignment is not null")
        .query((row, _) -> row.getObject("course", UUID.class))
        .list();
  }

  List<LtiLineItem> lineItems(UUID course) {
    return jdbc.sql(
            "select l.* from lti_line_item l join assignment a on a.id = l.assignment where a.course = ? order by a.due_at, l.url")
        .param(course)
        .query((row, _) ->
            new LtiLineItem(
                row.getObject("id", UUID.class),
                row.getObject("platform", UUID.class),
                row.getString("url"),
                row.getObject("assignment", UUID.class)))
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
                  row.getBoolean("is_rejected")));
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
            lineItem,
            member);
    String update =
        "update lti_score set assignment = ?, kind = ?, percent = ?, is_rejected = ?, sent_at = ?, failures = ?, problem = ? where line_item = ? and member = ?";
    if (jdbc.sql(update).params(values).update() == 0) {
      jdbc.sql(
              "insert into lti_score (assignment, kind, percent, is_rejected, sent_at, failures, problem, line_item, member) values (?, ?, ?, ?, ?, ?, ?, ?, ?)")
          .params(values)
          .update();
    }
  }
}
