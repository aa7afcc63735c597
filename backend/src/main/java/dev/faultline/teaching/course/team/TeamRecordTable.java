package dev.faultline.teaching.course.team;

import dev.faultline.teaching.course.MemberAssignment;
import dev.faultline.teaching.course.Timestamps;
import dev.faultline.teaching.course.team.TeamMove.AttemptKey;
import dev.faultline.teaching.course.team.TeamMove.TeamTimes;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads and restores one member's copies of a team's records, so that a move can be undone. Every
/// member has their own rows for the team's attempts, timer and extension. An attempt is marked
/// `is_shared` if it is a copy of a teammate's. A `cell` is one member in one assignment.
@Repository
final class TeamRecordTable {
  private static final String CELL = " where member = :member and assignment = :assignment";
  private static final String ATTEMPT =
      CELL + " and kind = :kind and item = :item and received_at = :at";

  private final JdbcClient jdbc;

  TeamRecordTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// The member's attempts of the kinds that teams share, and whether each is their own.
  Map<AttemptKey, Boolean> attempts(MemberAssignment cell) {
    Map<AttemptKey, Boolean> found = new HashMap<>();
    bind(
            "select kind, item, received_at, submission, is_shared from recorded_attempt"
                + CELL
                + " and is_assessed and kind <> 'CHECK'",
            cell)
        .query(row -> {
          found.put(
              new AttemptKey(
                  row.getString("kind"),
                  row.getString("item"),
                  Timestamps.read(row, "received_at"),
                  row.getObject("submission", UUID.class)),
              !row.getBoolean("is_shared"));
        });
    return found;
  }

  TeamTimes times(MemberAssignment cell) {
    return bind(
            """
            select t.started_at, e.due_at, coalesce(t.extra_minutes, 0) as extra_minutes,
              coalesce(t.extra_attempts, 0) as extra_attempts, coalesce(t.time_percent, 100) as time_percent
            from course_member m
              left join assignment_timer t on t.member = m.id and t.assignment = :assignment
              left join assignment_extension e on e.member = m.id and e.assignment = :assignment
            where m.id = :member
            """,
            cell)
        .query(TeamTimes.class)
        .single();
  }

  void setTimes(MemberAssignment cell, TeamTimes times) {
    bind(
            "update assignment_timer set started_at = :start, extra_minutes = :minutes, extra_attempts = :attempts, time_percent = :percent"
                + CELL,
            cell)
        .param("start", times.startedAt().map(it -> it.atOffset(ZoneOffset.UTC)).orElse(null))
        .param("minutes", times.extraMinutes())
        .param("attempts", times.extraAttempts())
        .param("percent", times.timePercent())
        .update();
    bind("delete from assignment_extension" + CELL, cell).update();
    times
        .dueAt()
        .ifPresent(due ->
            bind(
                    "insert into assignment_extension (assignment, member, due_at) values (:assignment, :member, :due)",
                    cell)
                .param("due", due.atOffset(ZoneOffset.UTC))
                .update());
  }

  void copy(AttemptKey attempt, MemberAssignment holder, UUID to) {
    bind(
            """
            insert into recorded_attempt (member, assignment, kind, item, received_at, is_assessed, score, answer, submission, is_waived,
              is_withheld, had_key, is_doubtful, is_shared)
            select cast(:to as uuid), assignment, kind, item, received_at, true, score, answer, submission, is_waived, is_withheld, had_key, is_doubtful, true
            from recorded_attempt %s on conflict do nothing
            """
                .formatted(ATTEMPT),
            holder,
            attempt)
        .param("to", to)
        .update();
  }

  void deleteCopy(AttemptKey attempt, MemberAssignment cell) {
    bind("delete from recorded_attempt" + ATTEMPT + " and is_shared", cell, attempt).update();
  }

  /// Takes the member out of their team, and leaves their records as they are.
  void deleteMembership(MemberAssignment cell) {
    bind("delete from team_member" + CELL, cell).update();
  }

  private JdbcClient.StatementSpec bind(String sql, MemberAssignment cell, AttemptKey attempt) {
    return bind(sql, cell)
        .param("kind", attempt.kind())
        .param("item", attempt.item())
        .param("at", attempt.receivedAt().atOffset(ZoneOffset.UTC));
  }

  private JdbcClient.StatementSpec bind(String sql, MemberAssignment cell) {
    return jdbc.sql(sql).param("member", cell.member()).param("assignment", cell.assignment());
  }
}
