package dev.faultline.teaching.course.change;

import dev.faultline.teaching.course.AssignmentTable;
import dev.faultline.teaching.course.CourseAccess;
import dev.faultline.teaching.course.MemberItem;
import dev.faultline.teaching.course.Timestamps;
import dev.faultline.teaching.course.grade.GradeOutlook;
import dev.faultline.teaching.course.grade.GradeRulesTable;
import dev.faultline.teaching.course.grade.GradeService;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads a [CourseSnapshot] with the calculation that the gradebook uses.
@Repository
final class CourseSnapshotReader {

  private final JdbcClient jdbc;
  private final CourseAccess access;
  private final AssignmentTable assignments;
  private final GradeRulesTable rules;
  private final GradeService grades;

  CourseSnapshotReader(
      JdbcClient jdbc,
      CourseAccess access,
      AssignmentTable assignments,
      GradeRulesTable rules,
      GradeService grades) {
    this.jdbc = jdbc;
    this.access = access;
    this.assignments = assignments;
    this.rules = rules;
    this.grades = grades;
  }

  /// @param about limits the grades to those of this member and their teammates
  CourseSnapshot read(UUID course, Optional<UUID> about, Instant now) {
    Map<UUID, CourseAccess.Membership> members = new LinkedHashMap<>();
    access.all(course).forEach(it -> members.put(it.member().id(), it));
    List<GradeOutlook> rows =
        about.isEmpty()
            ? grades.outlook(course, now)
            : withTeammates(about.get()).stream()
                .flatMap(it -> Stream.ofNullable(members.get(it)))
                .map(CourseAccess.Membership::member)
                .filter(it -> !it.isStaff())
                .map(it -> grades.outlook(it, now))
                .toList();
    return new CourseSnapshot(
        // Every membership carries the course, and the author of the change is a member.
        members.values().iterator().next().course(),
        assignments.of(course),
        rules.scheme(course),
        members,
        rows.stream().collect(Collectors.toMap(it -> it.released().member().id(), it -> it)),
        authors(course),
        regradeDays(course),
        openStartingCode(course));
  }

  private Set<UUID> openStartingCode(UUID course) {
    return jdbc.sql("select id from assignment where course = ? and opens_starting_code")
        .param(course)
        .query(UUID.class)
        .set();
  }

  private Map<String, Integer> regradeDays(UUID course) {
    Map<String, Integer> days = new HashMap<>();
    jdbc.sql(
            """
            select i.id, i.regrade_days from assignment a join manual_item i on i.assignment = a.id
            where a.course = ? and exists (select 1 from manual_mark k where k.item = i.id and k.released_at is not null)
            """)
        .param(course)
        .query(row -> {
          days.put(row.getString("id"), row.getInt("regrade_days"));
        });
    return days;
  }

  private Set<UUID> withTeammates(UUID member) {
    List<UUID> teammates =
        jdbc.sql(
                """
                select mate.member from team_member own
                  join team_member mate on mate.assignment = own.assignment and mate.name = own.name
                where own.member = ?
                """)
            .param(member)
            .query(UUID.class)
            .list();
    Set<UUID> all = new HashSet<>(teammates);
    all.add(member);
    return all;
  }

  /// The name of the sender of each team attempt. The teammates' copies are the `is_shared` rows.
  private Map<CourseSnapshot.TeamAttempt, String> authors(UUID course) {
    Map<CourseSnapshot.TeamAttempt, String> names = new HashMap<>();
    jdbc.sql(
            """
            select r.member, r.assignment, r.kind, r.item, r.received_at, m.name
            from assignment a join recorded_attempt r on r.assignment = a.id
              join course_member m on m.id = r.member
            where a.course = ? and a.team_size > 1 and not r.is_shared
            order by m.id
            """)
        .param(course)
        .query(row -> {
          MemberItem cell = MemberItem.read(row);
          Instant receivedAt = Timestamps.read(row, "received_at");
          names.put(
              new CourseSnapshot.TeamAttempt(cell.assignment(), cell.item(), receivedAt),
              row.getString("name"));
        });
    return names;
  }
}
