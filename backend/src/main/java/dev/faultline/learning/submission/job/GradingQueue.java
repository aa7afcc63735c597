package dev.faultline.learning.submission.job;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Adds jobs to the queue. Within each [JobPriority], learners take turns.
///
/// Each job has a number, its `turn`, and the lowest is served first. A learner's first waiting job
/// gets the lowest waiting turn plus 1, and each further job that learner's last turn plus 2. So a
/// burst waits behind other learners, and newcomers cannot starve it. A job that has failed too
/// often is *set aside*. Call the methods in the transaction that stores the reason for the job.
@Repository
public final class GradingQueue {

  static final String WAITING = "kind = 'VERDICT' and lease is null and not is_set_aside";

  private static final int DELAY_GROWTH = 4;
  private static final Duration MIN_DELAY = Duration.ofMinutes(1);
  private static final Duration MAX_DELAY = Duration.ofDays(7);

  private final JdbcClient jdbc;
  private final GradingJobSignal signal;
  private final RunnerAffinity affinity;

  /// A submission that waits for its first verdict.
  public record WaitingJob(
      UUID submission, String exercise, int priority, long turn, boolean isReplaceable) {}

  /// A submission to be queued.
  ///
  /// @param address identifies a guest's network; empty for other jobs
  public record NewJob(UUID submission, UUID visitor, JobPriority priority, String address) {

    public static NewJob graded(UUID submission, UUID visitor) {
      return new NewJob(submission, visitor, JobPriority.GRADED, "");
    }
  }

  GradingQueue(JdbcClient jdbc, GradingJobSignal signal, RunnerAffinity affinity) {
    this.affinity = affinity;
    this.jdbc = jdbc;
    this.signal = signal;
  }

  /// The submissions of `visitor` that no worker has claimed.
  public List<WaitingJob> waitingOf(UUID visitor) {
    return jdbc.sql(
            "select submission, exercise, priority, turn, is_replaceable from grading_job join submission s on s.id = submission where s.visitor = ? and "
                + WAITING)
        .param(visitor)
        .query(WaitingJob.class)
        .list();
  }

  /// Queues a submission for its first verdict.
  public void add(NewJob job) {
    long turn =
        waitingOf(job.visitor()).stream()
            .filter(it -> it.priority() == job.priority().rank())
            .map(it -> it.turn() + 2)
            .max(Comparator.naturalOrder())
            .orElseGet(() ->
                jdbc.sql(
                        "select coalesce(min(turn) + 1, 0) from grading_job where priority = ? and available_at <= current_timestamp and "
                            + WAITING)
                    .param(job.priority().rank())
                    .query(Long.class)
                    .single());
    jdbc.sql(
            """
            insert into grading_job (submission, kind, priority, turn, is_replaceable, address, preferred_worker, created_at, available_at)
            values (?, 'VERDICT', ?, ?, ?, ?, cast(? as uuid), current_timestamp, current_timestamp) on conflict do nothing
            """)
        .params(
            job.submission(),
            job.priority().rank(),
            turn,
            job.priority() != JobPriority.GRADED,
            job.address())
        .param(affinity.workerOf(job.visitor()).orElse(null))
        .update();
    signal.sendAfterCommit();
  }

  /// Queues an extended check or a regrade, unless it is waiting already. One that is running,
  /// delayed or set aside is replaced by a new job.
  public void add(UUID submission, GradingJobKind kind) {
    jdbc.sql(
            "delete from grading_job where submission = ? and kind = ? and (is_set_aside or lease is not null or available_at > current_timestamp)")
        .params(submission, kind.name())
        .update();
    jdbc.sql(
            """
            insert into grading_job (submission, kind, priority, turn, is_replaceable, created_at, available_at)
            values (?, ?, ?, 0, false, current_timestamp, current_timestamp) on conflict do nothing
            """)
        .params(submission, kind.name(), JobPriority.MEMBER.rank())
        .update();
    signal.sendAfterCommit();
  }

  /// Queues another attempt at an inconclusive submission. The delay grows with the submission's
  /// age, so one that stays inconclusive costs little. The job counts as waiting only after the
  /// delay. Its kind is `EXTENDED_CHECK`, whose handler also grades inconclusive submissions again.
  public void addDelayedCheck(UUID submission) {
    OffsetDateTime due =
        jdbc.sql("select created_at, current_timestamp as read_at from submission where id = ?")
            .param(submission)
            .query((row, _) -> {
              OffsetDateTime now = row.getObject("read_at", OffsetDateTime.class);
              Duration age =
                  Duration.between(row.getObject("created_at", OffsetDateTime.class), now);
              return now.plusSeconds(
                  Math.clamp(
                      age.toSeconds() * DELAY_GROWTH,
                      MIN_DELAY.toSeconds(),
                      MAX_DELAY.toSeconds()));
            })
            .single();
    add(submission, GradingJobKind.EXTENDED_CHECK);
    jdbc.sql(
            "update grading_job set created_at = ?, available_at = ? where submission = ? and kind = 'EXTENDED_CHECK'")
        .params(due, due, submission)
        .update();
  }

  /// Ends the delay of the inconclusive submissions to exercises whose id contains `idPart`. A
  /// running attempt starts again, since it may use the previous version.
  public void retryInconclusive(String idPart) {
    jdbc.sql(
            """
            update grading_job j set lease = null, attempts = 0, is_set_aside = false,
                created_at = current_timestamp, available_at = current_timestamp
            where j.kind = 'EXTENDED_CHECK'
              and exists (select 1 from submission s join verdict v on v.submission = s.id
                          where s.id = j.submission and s.exercise like ? and v.kind = 'inconclusive')
            """)
        .param("%" + idPart + "%")
        .update();
    signal.sendAfterCommit();
  }

  /// Gives `newer` the place of `older`, or a better one if `newer` has a higher priority.
  ///
  /// @return false if a worker has claimed `older` in the meantime
  public boolean replace(WaitingJob older, NewJob newer) {
    String where = " where submission = :older and " + WAITING;
    boolean isPromoted = newer.priority().rank() < older.priority();
    boolean isReplaced =
        jdbc.sql(
                    isPromoted
                        ? "delete from grading_job" + where
                        : "update grading_job set submission = :newer, attempts = 0, available_at = current_timestamp"
                            + where)
                .param("older", older.submission())
                .param("newer", newer.submission())
                .update()
            == 1;
    if (isReplaced && isPromoted) {
      add(newer);
    }
    return isReplaced;
  }

  /// Gives a job that was set aside a new series of attempts.
  public void retry(UUID submission) {
    jdbc.sql(
            "update grading_job set is_set_aside = false, attempts = 0, available_at = current_timestamp where submission = ? and is_set_aside")
        .param(submission)
        .update();
    signal.sendAfterCommit();
  }
}
