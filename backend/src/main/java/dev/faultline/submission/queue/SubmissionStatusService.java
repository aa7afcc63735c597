package dev.faultline.submission.queue;

import dev.faultline.grader.Verdict;
import dev.faultline.storage.DatabaseUnavailableException;
import dev.faultline.submission.StoredSubmission;
import dev.faultline.submission.SubmissionStatus;
import dev.faultline.submission.SubmissionTables;
import dev.faultline.submission.job.GradingQueueReader;
import dev.faultline.web.RequestRefusedException;
import dev.faultline.web.content.ContentSnapshotHolder;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/// Provides a submission's current status and its later updates. A submission is shown to its owner
/// alone; to others it is not there.
@Component
public final class SubmissionStatusService {

  /// The place in the queue changes without an event, and events from other nodes can be lost.
  private static final Duration GLANCE = Duration.ofSeconds(1);

  private final ContentSnapshotHolder contentHolder;
  private final SubmissionTables records;
  private final GradingProgressTracker board;
  private final Scheduler streams;
  private final GradingQueueReader queue;

  SubmissionStatusService(
      ContentSnapshotHolder contentHolder,
      SubmissionTables records,
      GradingProgressTracker board,
      Scheduler streams,
      GradingQueueReader queue) {
    this.queue = queue;
    this.contentHolder = contentHolder;
    this.records = records;
    this.board = board;
    this.streams = streams;
  }

  /// The submission `id`, when it is `visitor`'s.
  ///
  /// @throws RequestRefusedException when there is none, or it is somebody else's
  public StoredSubmission owned(UUID id, Optional<UUID> visitor) {
    return records
        .submissions()
        .find(id)
        .filter(submission -> visitor.filter(submission.visitor()::equals).isPresent())
        .orElseThrow(RequestRefusedException::notFound);
  }

  /// The newest submission of `visitor` for `exercise`.
  public Optional<StoredSubmission> newest(Optional<UUID> visitor, String exercise) {
    return visitor.flatMap(known -> records.submissions().newest(known, exercise));
  }

  /// What a page shows for `submission`: its preview while it is withheld, and otherwise itself.
  public StoredSubmission displayed(StoredSubmission submission) {
    return records
        .withheld()
        .previewOf(submission.id())
        .filter(_ -> records.withheld().contains(submission.id()))
        .flatMap(records.submissions()::find)
        .orElse(submission);
  }

  /// The submission's current status.
  public SubmissionStatus now(StoredSubmission submission) {
    SubmissionStatus queued =
        contentHolder
            .current()
            .catalogue()
            .exercise(submission.exercise())
            .map(exercise -> SubmissionStatus.queued(exercise.spec(), submission.mode()))
            .orElseGet(SubmissionStatus::unknown);
    return queue
        .state(submission.id())
        .map(state ->
            switch (state) {
              case WAITING -> queued;
              case RUNNING -> board.latest(submission.id()).orElseGet(queued::compiling);
              case SET_ASIDE -> SubmissionStatus.setAside();
            })
        .orElseGet(() -> withoutJob(submission.id(), queued));
  }

  /// The current status and each later one. It ends with a status that is over, unless the server
  /// stops first, and it stays open through an outage of the database.
  public Flux<SubmissionStatus> from(StoredSubmission submission) {
    Flux<SubmissionStatus> statuses =
        Flux.<Object>merge(
                board.changesOf(submission.id()),
                Flux.just(submission.id()),
                Flux.interval(GLANCE).onBackpressureDrop())
            .takeUntilOther(board.closing())
            .onBackpressureLatest()
            .concatMap(_ ->
                Mono.fromCallable(() -> now(submission))
                    .subscribeOn(streams)
                    .onErrorComplete(DatabaseUnavailableException::isCauseOf))
            .takeUntil(SubmissionStatus::isOver);
    return StatusThrottle.of(statuses);
  }

  private SubmissionStatus withoutJob(UUID id, SubmissionStatus queued) {
    Optional<Verdict> verdict = records.verdicts().latest(id);
    if (verdict.isPresent()) {
      return queued.done(verdict.get());
    }
    if (records.submissions().find(id).orElseThrow(RequestRefusedException::notFound).supersededBy()
        != null) {
      return queued.superseded();
    }
    return records.withheld().contains(id) ? SubmissionStatus.withheld() : queued;
  }
}
