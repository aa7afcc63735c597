package dev.faultline.submission.grading;

import dev.faultline.content.Exercise;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.submission.ExtendedCheckState;
import dev.faultline.submission.StoredSubmission;
import dev.faultline.submission.SubmissionTables;
import dev.faultline.submission.job.GradingJobKind;
import dev.faultline.web.content.ContentSnapshotHolder;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.springframework.stereotype.Component;

/// Runs the extended check of a pass, and revokes the pass if that fails.
@Component
final class ExtendedCheckHandler implements GradingJobHandler {

  /// Lets the first verdict reach the learner before a new process competes for the processor.
  private static final Duration HEAD_START = Duration.ofMillis(100);

  private final SubmissionTables records;
  private final ContentSnapshotHolder content;
  private final GraderGateway grader;

  ExtendedCheckHandler(
      SubmissionTables records, ContentSnapshotHolder content, GraderGateway grader) {
    this.records = records;
    this.content = content;
    this.grader = grader;
  }

  @Override
  public GradingJobKind kind() {
    return GradingJobKind.EXTENDED_CHECK;
  }

  @Override
  public Optional<Runnable> grade(StoredSubmission stored) {
    LockSupport.parkNanos(HEAD_START.toNanos());
    UUID id = stored.id();
    Optional<Verdict> first =
        records
            .verdicts()
            .look(id)
            .filter(ExtendedCheckState.DUE::equals)
            .flatMap(_ -> records.verdicts().latest(id));
    Optional<ExerciseSpec> exercise =
        first.flatMap(verdict ->
            GradingService.settled(content, stored.exercise())
                .catalogue()
                .exercise(stored.exercise())
                .map(Exercise::spec)
                .filter(it -> it.version().equals(verdict.exerciseVersion())));
    if (first.isEmpty() || exercise.isEmpty()) {
      // The exercise has changed, or is gone.
      return Optional.of(() -> records.verdicts().looked(id, null));
    }
    Submission submission = new Submission(exercise.get(), stored.files(), stored.mode());
    return grader
        .confirm(submission, stored.visitor(), first.get())
        .flatMap(it -> passed(it) ? grader.lookAgain(submission, it) : Optional.of(it))
        .map(it ->
            passed(it)
                ? () -> records.verdicts().looked(id, ExtendedCheckState.HELD)
                : () -> records.takenBack(stored, it));
  }

  private static boolean passed(Verdict verdict) {
    return verdict.verdict() == Verdict.Kind.PASSED;
  }
}
