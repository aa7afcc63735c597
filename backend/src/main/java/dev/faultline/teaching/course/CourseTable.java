package dev.faultline.teaching.course;

import java.time.Clock;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table of courses.
@Repository
public final class CourseTable {

  private static final String SELECT =
      "select c.id, c.title, c.time_zone as zone, c.join_code, c.free_late_days from course c";

  private final JdbcClient jdbc;
  private final Clock clock;

  CourseTable(JdbcClient jdbc, Clock clock) {
    this.jdbc = jdbc;
    this.clock = clock;
  }

  public void insert(Course course) {
    jdbc.sql(
            "insert into course (id, title, time_zone, join_code, free_late_days, created_at) values (?, ?, ?, ?, ?, ?)")
        .params(
            course.id(),
            course.title(),
            course.zone().getId(),
            course.joinCode(),
            course.freeLateDays(),
            OffsetDateTime.now(clock))
        .update();
  }

  public Optional<Course> find(UUID id) {
    return jdbc.sql(SELECT + " where id = ?").param(id).query(Course.class).optional();
  }

  /// The courses of which `account` is an active member, the newest first.
  public List<Course> of(UUID account) {
    return jdbc.sql(
            SELECT
                + " join course_member m on m.course = c.id"
                + " where m.visitor = ? and m.status = 'ACTIVE' order by c.created_at desc, c.id")
        .param(account)
        .query(Course.class)
        .list();
  }

  public Optional<Course> withJoinCode(String code) {
    return jdbc.sql(SELECT + " where join_code = ?").param(code).query(Course.class).optional();
  }

  public void update(Course course) {
    jdbc.sql(
            "update course set title = ?, time_zone = ?, join_code = ?, free_late_days = ? where id = ?")
        .params(
            course.title(),
            course.zone().getId(),
            course.joinCode(),
            course.freeLateDays(),
            course.id())
        .update();
  }

  /// Deletes the course with its members, assignments and audit log.
  public void delete(UUID id) {
    jdbc.sql("delete from course where id = ?").param(id).update();
  }
}
