package dev.faultline.teaching.course.member;

import dev.faultline.account.AccountFields;
import dev.faultline.infrastructure.visitor.Account;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds the people whom an administrator can erase, and logs erasures.
@Repository
final class ErasureTable {

  static final int MAX_SHOWN = 50;

  private final JdbcClient jdbc;
  private final Clock clock;

  ErasureTable(JdbcClient jdbc, Clock clock) {
    this.jdbc = jdbc;
    this.clock = clock;
  }

  /// An account with all its memberships, or one member who has no account.
  ///
  /// @param course the member's; empty for an account
  record ErasablePerson(UUID id, String name, String email, String course) {}

  record LoggedErasure(String administrator, String reason, Instant at) {}

  /// The people whose name, address or student number contains `text`, in their account or in a
  /// course.
  List<ErasablePerson> search(String text) {
    return jdbc.sql(
            """
            select visitor as id, name, email, '' as course from account where position(:text in lower(name || ' ' || email)) > 0
            union select coalesce(a.visitor, m.id), coalesce(a.name, m.name), coalesce(a.email, m.email),
              case when a.visitor is null then c.title else '' end
            from course_member m join course c on c.id = m.course left join account a on a.visitor = m.visitor
            where position(:text in lower(m.name || ' ' || m.email || ' ' || m.student_id)) > 0
            order by 2, 4 limit :limit
            """)
        .param("text", AccountFields.oneLine(text).toLowerCase(Locale.ROOT))
        .param("limit", MAX_SHOWN)
        .query(ErasablePerson.class)
        .list();
  }

  void log(UUID person, Account administrator, String reason) {
    jdbc.sql(
            "insert into erasure_log (person, administrator, reason, created_at) values (?, ?, ?, ?) on conflict do nothing")
        .params(
            person,
            administrator.name() + " (" + administrator.email() + ")",
            reason,
            OffsetDateTime.now(clock))
        .update();
  }

  /// Newest first.
  List<LoggedErasure> entries() {
    return jdbc.sql(
            "select administrator, reason, date_trunc('second', created_at) as at from erasure_log order by created_at desc")
        .query(LoggedErasure.class)
        .list();
  }
}
