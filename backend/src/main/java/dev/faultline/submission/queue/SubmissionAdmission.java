package dev.faultline.submission.queue;

import dev.faultline.cluster.ClusterMembership;
import dev.faultline.storage.NamedLocks;
import dev.faultline.submission.StoredSubmission;
import dev.faultline.submission.SubmissionTables;
import dev.faultline.submission.job.GradingQueue;
import dev.faultline.submission.job.GradingQueueReader;
import dev.faultline.submission.job.GradingSettings;
import dev.faultline.submission.job.JobPriority;
import dev.faultline.web.RequestRefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Stores a submission and queues it in one transaction, within the limits of the queue.
@Component
final class SubmissionAdmission {

  private static final int MAX_WAITING_PER_VISITOR = 5;
  private static final Duration VISITOR_RETRY = Duration.ofSeconds(5);
  private static final Duration QUEUE_RETRY = Duration.ofMinutes(1);

  private final SubmissionTables tables;
  private final GradingQueueReader reader;
  private final NamedLocks locks;
  private final Optional<ClusterMembership> membership;
  private final GradingSettings settings;
  private final HttpStatus whenFull;

  SubmissionAdmission(
      SubmissionTables tables,
      GradingQueueReader reader,
      NamedLocks locks,
      GradingSettings settings,
      Optional<ClusterMembership> membership) {
    this.membership = membership;
    this.tables = tables;
    this.reader = reader;
    this.locks = locks;
    this.settings = settings;
    // Programs that were written for the embedded server expect 503.
    this.whenFull =
        membership.isPresent() ? HttpStatus.TOO_MANY_REQUESTS : HttpStatus.SERVICE_UNAVAILABLE;
  }

  /// Admits `submission`, and returns the waiting one that it has replaced, if any.
  ///
  /// @param alongside runs in the same transaction, once the submission is stored
  /// @throws RequestRefusedException if a limit is reached; then nothing is stored
  Optional<UUID> admit(StoredSubmission submission, GradingQueue.NewJob job, Runnable alongside) {
    // The workers may not have this node's version of the exercise. Work for a grade cannot wait
    // for that, because its time counts.
    boolean isGraded = job.priority() == JobPriority.GRADED;
    if (!membership.map(it -> isGraded ? it.mayStore() : it.matches()).orElse(true)) {
      throw RequestRefusedException.of(HttpStatus.SERVICE_UNAVAILABLE, "updating")
          .withRetryAfter(QUEUE_RETRY);
    }
    GradingQueue queue = tables.queue();

    return locks.inTransaction(
        "queue " + submission.visitor(),
        () -> {
          tables.submissions().insert(submission);
          alongside.run();
          List<GradingQueue.WaitingJob> waiting = queue.waitingOf(submission.visitor());
          for (GradingQueue.WaitingJob older : waiting) {
            if (older.isReplaceable()
                && older.exercise().equals(submission.exercise())
                && queue.replace(older, job)) {
              tables.submissions().supersede(older.submission(), submission.id());
              return Optional.of(older.submission());
            }
          }
          checkLimits(job, waiting);
          queue.add(job);
          return Optional.empty();
        });
  }

  /// Jobs with a lower priority do not count, so they cannot lock `job` out.
  ///
  /// @param own the waiting jobs of the same visitor
  private void checkLimits(GradingQueue.NewJob job, List<GradingQueue.WaitingJob> own) {
    JobPriority priority = job.priority();
    if (own.stream().filter(it -> it.priority() <= priority.rank()).count()
        >= MAX_WAITING_PER_VISITOR) {
      throw RequestRefusedException.of(HttpStatus.TOO_MANY_REQUESTS, "too-many-waiting")
          .withRetryAfter(VISITOR_RETRY);
    }
    if (priority != JobPriority.GRADED
        && reader.waitingAtOrAbove(priority) >= settings.queueLimit()) {
      throw RequestRefusedException.of(whenFull, "busy").withRetryAfter(QUEUE_RETRY);
    }
    if (priority == JobPriority.GUEST
        && reader.waitingFrom(job.address()) >= settings.addressLimit()) {
      throw RequestRefusedException.of(
              HttpStatus.TOO_MANY_REQUESTS, "address-busy", settings.addressLimit())
          .withRetryAfter(QUEUE_RETRY);
    }
  }
}
