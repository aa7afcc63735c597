package dev.faultline.submission.queue;

import dev.faultline.grader.Submission;
import dev.faultline.submission.AssignmentRules;
import dev.faultline.submission.StoredSubmission;
import dev.faultline.submission.SubmissionTables;
import dev.faultline.submission.WithheldSubmissionTable;
import dev.faultline.submission.job.GradingQueue;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/// Holds a *Submit* back while its assignment withholds results, and queues it afterwards.
@Component
public final class WithholdingService implements SmartLifecycle {

  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final Logger LOG = LoggerFactory.getLogger(WithholdingService.class);

  private final AssignmentRules rules;
  private final SubmissionTables records;

  private volatile @Nullable ScheduledExecutorService timer;

  WithholdingService(AssignmentRules rules, SubmissionTables records) {
    this.rules = rules;
    this.records = records;
  }

  /// Stores `submission` as withheld, if it has to be, and returns whether it did.
  boolean withhold(StoredSubmission submission) {
    if (submission.mode() != Submission.Mode.SUBMIT
        || !rules.isWithheld(submission.visitor(), submission.exercise())) {
      return false;
    }
    records
        .transactions()
        .executeWithoutResult(_ -> {
          records.submissions().insert(submission);
          // An older one may be the last before another assignment's deadline.
          if (rules.assignmentCount(submission.visitor(), submission.exercise()) == 1) {
            records.withheld().supersedeOlder(submission);
          }
          records.withheld().add(submission);
        });
    return true;
  }

  /// Whether `submission` may count for a grade.
  boolean isGraded(StoredSubmission submission) {
    return submission.mode() == Submission.Mode.SUBMIT
        && rules.assignmentCount(submission.visitor(), submission.exercise()) > 0;
  }

  /// Queues the submissions that are no longer withheld.
  public void release() {
    for (WithheldSubmissionTable.WithheldSubmission it : records.withheld().all()) {
      if (!rules.isWithheld(it.visitor(), it.exercise())) {
        // Of several nodes, only one removes the row.
        records
            .transactions()
            .executeWithoutResult(_ -> {
              if (records.withheld().remove(it.id())) {
                records
                    .queue()
                    .add(new GradingQueue.NewJob(it.id(), it.visitor(), /* isGraded= */ true));
              }
            });
      }
    }
  }

  @Override
  public void start() {
    ScheduledExecutorService started =
        Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("withheld").factory());
    var _ =
        started.scheduleWithFixedDelay(
            this::releaseOrLog, INTERVAL.toSeconds(), INTERVAL.toSeconds(), TimeUnit.SECONDS);
    timer = started;
  }

  /// Does not interrupt the timer, because an interrupt closes H2's file.
  @Override
  public void stop() {
    Optional.ofNullable(timer).ifPresent(ScheduledExecutorService::close);
    timer = null;
  }

  @Override
  public boolean isRunning() {
    return timer != null;
  }

  private void releaseOrLog() {
    try {
      release();
    } catch (RuntimeException e) {
      LOG.warn(
          "Withheld submissions could not be queued; next try in {} s: {}",
          INTERVAL.toSeconds(),
          e.toString());
    }
  }
}
