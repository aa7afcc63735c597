package dev.faultline.teaching.course.roster;

import dev.faultline.infrastructure.maintenance.MaintenanceTask;
import dev.faultline.teaching.course.CourseMember;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Keeps the latest class lists, team lists and lists of marks of each member of staff for an hour,
/// so that any node can preview and apply them.
@Repository
final class RosterUploadTable implements MaintenanceTask {

  private static final Duration TTL = Duration.ofHours(1);

  /// Enough for a preview of each kind in several tabs, and a bound on what one person can store.
  private static final int KEPT_PER_MEMBER = 5;

  private final JdbcClient jdbc;
  private final Clock clock;

  RosterUploadTable(JdbcClient jdbc, Clock clock) {
    this.jdbc = jdbc;
    this.clock = clock;
  }

  UUID insert(CourseMember teacher, byte[] file) {
    UUID id = UUID.randomUUID();
    jdbc.sql(
            """
            delete from roster_upload where id in
              (select id from roster_upload where member = ? order by expires_at desc offset ? rows)
            """)
        .params(teacher.id(), KEPT_PER_MEMBER - 1)
        .update();
    jdbc.sql("insert into roster_upload (id, member, content, expires_at) values (?, ?, ?, ?)")
        .params(id, teacher.id(), file, OffsetDateTime.now(clock).plus(TTL))
        .update();
    return id;
  }

  Optional<byte[]> find(CourseMember teacher, UUID id) {
    return jdbc.sql(
            "select content from roster_upload where id = ? and member = ? and expires_at > ?")
        .params(id, teacher.id(), OffsetDateTime.now(clock))
        .query(byte[].class)
        .optional();
  }

  @Override
  public boolean step() {
    // One statement deletes all expired uploads, so no work remains afterwards.
    jdbc.sql("delete from roster_upload where expires_at <= ?")
        .param(OffsetDateTime.now(clock))
        .update();
    return false;
  }
}
