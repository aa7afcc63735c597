package dev.faultline.teaching.course.thread;

import dev.faultline.content.model.Language;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The learners who take part in each thread, and whether they have read its last message.
@Repository
public final class ThreadReaderTable {
  private final JdbcClient jdbc;

  /// A learner in a thread.
  ///
  /// @param language the code of the language in which they last read it; empty until then
  public record ThreadReader(UUID thread, UUID member, String language) {}

  /// A thread that is unresolved, or has a new message.
  ///
  /// @param item the id of the thread's item
  public record ActiveThread(UUID id, UUID course, String item, boolean isUnread) {}

  ThreadReaderTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// Adds those of `members` who are active and have an account.
  public void add(UUID thread, Collection<UUID> members) {
    jdbc.sql(
            """
            insert into thread_reader (thread, member) select cast(:thread as uuid), id from course_member
            where id in (:members) and visitor is not null and status = 'ACTIVE' on conflict do nothing
            """)
        .params(Map.of("thread", thread, "members", members))
        .update();
  }

  public List<ThreadReader> of(UUID thread) {
    return select("r.thread", thread);
  }

  public List<ThreadReader> inCourse(UUID course) {
    return select("m.course", course);
  }

  /// The active threads of `account` in all its courses, the latest first.
  public List<ActiveThread> active(UUID account) {
    return jdbc.sql(
            """
            select r.thread as id, m.course, t.item, r.is_unread
            from course_member m join thread_reader r on r.member = m.id
            left join course_thread t on t.id = r.thread
            where m.visitor = ? and m.status = 'ACTIVE' and (r.is_unread or not t.is_closed)
            order by t.updated_at desc, t.id
            """)
        .param(account)
        .query(ActiveThread.class)
        .list();
  }

  public void markRead(UUID thread, UUID member, Language language) {
    jdbc.sql(
            "update thread_reader set is_unread = false, language = ? where thread = ? and member = ? and (is_unread or language <> ?)")
        .params(language.code(), thread, member, language.code())
        .update();
  }

  /// Marks the thread for all its readers except `author`.
  public void markUnread(UUID thread, UUID author) {
    jdbc.sql("update thread_reader set is_unread = true where thread = ? and member <> ?")
        .params(thread, author)
        .update();
  }

  private List<ThreadReader> select(String column, UUID id) {
    return jdbc.sql(
            "select r.thread, r.member, r.language from course_member m join thread_reader r on r.member = m.id where "
                + column
                + " = ? order by m.name")
        .param(id)
        .query(ThreadReader.class)
        .list();
  }
}
