package dev.faultline.learning.submission.job;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the state of the queue for learners, administrators and metrics.
@Repository
public final class GradingQueueReader {

  /// Every waiting learner polls their queue position each second, so the order is read once for
  /// all.
  private static final Duration ORDER_TTL = Duration.ofSeconds(1);

  private final JdbcClient jdbc;
  private final Cache<GradingJobKind, Map<UUID, Integer>> order =
      Caffeine.newBuilder().expireAfterWrite(ORDER_TTL).build();

  public enum JobState {
    WAITING,
    RUNNING,
    SET_ASIDE
  }

  /// The jobs of one kind.
  ///
  /// @param oldest the age of the oldest that is waiting or running
  public record QueueCounts(int waiting, int running, int setAside, Duration oldest) {}

  public record SetAsideJob(
      UUID submission, GradingJobKind kind, String exercise, Instant submittedAt) {}

  GradingQueueReader(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// The state of the job for the first verdict; empty if there is none, or it is finished.
  public Optional<JobState> state(UUID submission) {
    return jdbc.sql(
            "select is_set_aside, lease from grading_job where submission = ? and kind = 'VERDICT'")
        .param(submission)
        .query((row, _) -> {
          if (row.getBoolean("is_set_aside")) {
            return JobState.SET_ASIDE;
          }
          return row.getObject("lease") == null ? JobState.WAITING : JobState.RUNNING;
        })
        .optional();
  }

  /// How many submissions go before `submission`, at most a second ago; 0 if it is not waiting.
  public int ahead(UUID submission) {
    Integer known = order.get(GradingJobKind.VERDICT, _ -> readOrder()).get(submission);
    if (known != null) {
      return known;
    }
    return jdbc.sql(
            """
            select count(*) from (select priority, turn, created_at from grading_job where %1$s) other,
              (select priority, turn, created_at from grading_job where submission = ? and %1$s) own
            where (other.priority, other.turn, other.created_at) < (own.priority, own.turn, own.created_at)
            """
                .formatted(GradingQueue.WAITING))
        .param(submission)
        .query(Integer.class)
        .single();
  }

  /// The number of waiting submissions with `priority` or a higher one.
  public int waitingAtOrAbove(JobPriority priority) {
    return countWaiting("priority <= ?", priority.rank());
  }

  /// The number of guests' submissions from `address` that are waiting.
  public int waitingFrom(String address) {
    return countWaiting("address = ?", address);
  }

  public QueueCounts counts(GradingJobKind kind) {
    return jdbc.sql(
            """
            select count(*) filter (where lease is null and not is_set_aside) as waiting,
              count(lease) as running,
              count(*) filter (where is_set_aside) as set_aside,
              coalesce(min(created_at) filter (where not is_set_aside), current_timestamp) as oldest,
              current_timestamp as read_at
            from grading_job where kind = ? and (kind = 'VERDICT' or created_at <= current_timestamp)
            """)
        .param(kind.name())
        .query((row, _) ->
            new QueueCounts(
                row.getInt("waiting"),
                row.getInt("running"),
                row.getInt("set_aside"),
                Duration.between(
                    row.getObject("oldest", OffsetDateTime.class),
                    row.getObject("read_at", OffsetDateTime.class))))
        .single();
  }

  /// The newest `max` jobs that were set aside.
  public List<SetAsideJob> setAside(int max) {
    return jdbc.sql(
            "select submission, kind, exercise, s.created_at as submitted_at from grading_job join submission s on s.id = submission where is_set_aside order by s.created_at desc limit ?")
        .param(max)
        .query(SetAsideJob.class)
        .list();
  }

  private int countWaiting(String condition, Object value) {
    return jdbc.sql(
            "select count(*) from grading_job where " + condition + " and " + GradingQueue.WAITING)
        .param(value)
        .query(Integer.class)
        .single();
  }

  private Map<UUID, Integer> readOrder() {
    Map<UUID, Integer> positions = new HashMap<>();
    jdbc.sql(
            "select submission from grading_job where "
                + GradingQueue.WAITING
                + " order by priority, turn, created_at")
        .query(UUID.class)
        .list()
        .forEach(id -> positions.put(id, positions.size()));
    return positions;
  }
}
