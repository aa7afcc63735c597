package dev.faultline.teaching.course.thread;

import dev.faultline.learning.coursework.ItemKey;
import dev.faultline.learning.coursework.ItemKind;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.MemberAssignment;
import dev.faultline.teaching.course.MemberItem;
import dev.faultline.teaching.course.TeamTable;
import dev.faultline.teaching.course.Timestamps;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The tables of threads and their messages. [ThreadWriter] adds to them. A thread is a question, a
/// regrade request or a marker's comment, and has the same id as its first message. A member of
/// staff *claims* a thread to show colleagues that they are answering it.
@Repository
public final class ThreadTable {

  /// A forgotten claim must not keep other staff away.
  private static final Duration CLAIM_TTL = Duration.ofMinutes(30);

  private static final String THREADS =
      """
      select t.*, m.name as learner_name, a.name as answerer_name, coalesce(left(f.body, 200), '') as excerpt
      from course_member m join course_thread t on t.member = m.id
        left join course_member a on a.id = t.answerer left join thread_message f on f.id = t.id
      """;

  private final JdbcClient jdbc;
  private final TeamTable teams;
  private final Clock clock;

  record LockedThread(ThreadKind kind, boolean isClosed) {}

  ThreadTable(JdbcClient jdbc, TeamTable teams, Clock clock) {
    this.jdbc = jdbc;
    this.teams = teams;
    this.clock = clock;
  }

  /// Adds a thread without messages, and returns false if it exists. Call it in a transaction.
  boolean insert(UUID id, ThreadSubject subject) {
    OffsetDateTime now = OffsetDateTime.now(clock);
    // This lock makes the second request of a double click wait for the first.
    jdbc.sql("update course_member set status = status where id = ?")
        .param(subject.member())
        .update();
    int inserted =
        jdbc.sql(
                """
                insert into course_thread (id, member, kind, item_kind, item, anchor, created_at, updated_at, assignment)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?) on conflict do nothing
                """)
            .params(id, subject.member(), subject.kind().name(), subject.item().kind().name())
            .params(subject.item().id(), subject.anchor(), now, now)
            .param(subject.assignment().orElse(null))
            .update();
    return inserted == 1;
  }

  /// Locks the thread until the transaction ends; empty if it does not exist.
  Optional<LockedThread> lock(UUID thread) {
    return jdbc.sql("select kind, is_closed from course_thread where id = ? for update")
        .param(thread)
        .query(LockedThread.class)
        .optional();
  }

  /// The position of the thread's next message, from 1.
  int nextPosition(UUID thread) {
    return jdbc.sql("select coalesce(max(position), 0) + 1 from thread_message where thread = ?")
        .param(thread)
        .query(Integer.class)
        .single();
  }

  /// Adds the message `id`, and returns false if it exists.
  boolean append(UUID id, UUID thread, int position, CourseMember author, String text) {
    OffsetDateTime now = OffsetDateTime.now(clock);
    String insert =
        "insert into thread_message (id, thread, position, %s, body, created_at) values (?, ?, ?, ?, ?, ?) on conflict do nothing"
            .formatted(author.isStaff() ? "staff" : "learner");
    if (jdbc.sql(insert).params(id, thread, position, author.id(), text, now).update() == 0) {
      return false;
    }
    // A reply by staff ends the wait and the claim. A learner's message starts a wait, unless one
    // has begun, and reopens the thread.
    String change =
        author.isStaff()
            ? "waiting_since = null, claimed_at = null, answerer = :author"
            : "waiting_since = coalesce(waiting_since, :now), is_closed = false";
    jdbc.sql("update course_thread set updated_at = :now, " + change + " where id = :id")
        .params(Map.of("id", thread, "author", author.id(), "now", now))
        .update();

    return true;
  }

  public void delete(UUID thread) {
    jdbc.sql("delete from course_thread where id = ?").param(thread).update();
  }

  /// Returns whether that changed the thread. A reopened thread has its former place in the inbox.
  public boolean setClosed(UUID thread, boolean isClosed) {
    return jdbc.sql(
                "update course_thread set is_closed = ?, claimed_at = null where id = ? and is_closed <> ?")
            .params(isClosed, thread, isClosed)
            .update()
        == 1;
  }

  /// Records that `staff` is answering, unless a colleague other than `replaced` is.
  public void claim(UUID thread, UUID staff, Optional<UUID> replaced) {
    OffsetDateTime now = OffsetDateTime.now(clock);
    jdbc.sql(
            """
            update course_thread set answerer = ?, claimed_at = ?
            where id = ? and (answerer is null or claimed_at is null or claimed_at <= ? or answerer in (?, ?))
            """)
        .params(staff, now, thread, now.minus(CLAIM_TTL), staff, replaced.orElse(staff))
        .update();
  }

  /// Ends the claim of `staff`, if they have it.
  public void release(UUID thread, UUID staff) {
    jdbc.sql(
            "update course_thread set claimed_at = null, answerer = null where id = ? and answerer = ?")
        .params(thread, staff)
        .update();
  }

  public Optional<CourseThread> find(UUID course, UUID thread) {
    return select("m.course = :course and t.id = :id", Map.of("course", course, "id", thread))
        .stream()
        .findFirst();
  }

  /// The threads on an item of the member and their present teammates, oldest first.
  public List<CourseThread> on(MemberItem cell, ThreadKind kind) {
    List<UUID> team = team(ThreadSubject.of(kind, cell, ""));
    return select(
            "m.id in (:team) and t.kind = :kind and t.assignment = :assignment",
            Map.of("team", team, "kind", kind.name(), "assignment", cell.assignment()))
        .stream()
        .filter(it -> it.subject().item().equals(cell.item()))
        .toList();
  }

  /// The questions and regrade requests of a course, oldest first.
  public List<CourseThread> inCourse(UUID course) {
    return select("m.course = :course and t.kind <> 'LINE_COMMENT'", Map.of("course", course));
  }

  /// The threads in which `learner` takes part.
  public List<CourseThread> readBy(UUID learner) {
    return select(
        "t.id in (select thread from thread_reader where member = :id)", Map.of("id", learner));
  }

  /// The messages of `threads`, each in the order of their arrival.
  public List<ThreadMessage> messages(Collection<UUID> threads) {
    return threads.isEmpty()
        ? List.of()
        : jdbc.sql(
                """
                select e.id, e.thread, coalesce(a.name, '') as author, e.learner is null as is_staff,
                  e.body as text, e.created_at as at
                from thread_message e left join course_member a on a.id = coalesce(e.learner, e.staff)
                where e.thread in (:threads) order by e.position, e.created_at
                """)
            .param("threads", threads)
            .query(ThreadMessage.class)
            .list();
  }

  /// The subject's member, with their present teammates if it belongs to an assignment.
  public List<UUID> team(ThreadSubject subject) {
    return subject
        .assignment()
        .map(it -> teams.members(new MemberAssignment(subject.member(), it)))
        .orElse(List.of(subject.member()));
  }

  private List<CourseThread> select(String condition, Map<String, ?> parameters) {
    return jdbc.sql(THREADS + " where " + condition + " order by t.created_at, t.id")
        .params(parameters)
        .query((row, _) -> read(row))
        .list();
  }

  private CourseThread read(ResultSet row) throws SQLException {
    boolean isClosed = row.getBoolean("is_closed");
    boolean isClaimed =
        Timestamps.readOptional(row, "claimed_at")
            .filter(clock.instant().minus(CLAIM_TTL)::isBefore)
            .isPresent();
    String answerer = row.getString("answerer_name");
    return new CourseThread(
        row.getObject("id", UUID.class),
        new ThreadSubject(
            ThreadKind.valueOf(row.getString("kind")),
            row.getObject("member", UUID.class),
            Optional.ofNullable(row.getObject("assignment", UUID.class)),
            new ItemKey(ItemKind.valueOf(row.getString("item_kind")), row.getString("item")),
            row.getString("anchor")),
        row.getString("learner_name"),
        row.getString("excerpt"),
        Timestamps.readOptional(row, "waiting_since").filter(_ -> !isClosed),
        Optional.ofNullable(row.getObject("answerer", UUID.class))
            .map(it -> new CourseThread.Answerer(it, answerer, isClaimed)),
        isClosed,
        Timestamps.read(row, "updated_at"));
  }
}
