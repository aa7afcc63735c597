package dev.faultline.submission.queue;

import dev.faultline.content.Exercise;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.submission.StoredSubmission;
import dev.faultline.web.RequestRefusedException;
import dev.faultline.web.content.ContentSnapshot;
import dev.faultline.web.content.ContentSnapshotHolder;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Accepts submissions: each is checked, stored and queued before it is acknowledged.
@Component
public final class SubmissionService {

  private final ContentSnapshotHolder contentHolder;
  private final GradingProgressTracker board;
  private final SubmissionIdGenerator stamp;
  private final CourseworkAdmission admission;

  SubmissionService(
      ContentSnapshotHolder contentHolder,
      GradingProgressTracker board,
      SubmissionIdGenerator stamp,
      CourseworkAdmission admission) {
    this.contentHolder = contentHolder;
    this.board = board;
    this.stamp = stamp;
    this.admission = admission;
  }

  /// Takes `files` as `visitor`'s answer to an exercise.
  ///
  /// @param files one without a name gets that of the exercise's class
  /// @throws RequestRefusedException when there is no such exercise, the gate has not let it pass,
  ///   or the line is full
  public StoredSubmission handIn(
      UUID visitor, String exerciseId, List<SourceFile> files, Submission.Mode mode) {
    ContentSnapshot snapshot = contentHolder.current();
    Exercise exercise =
        snapshot.catalogue().exercise(exerciseId).orElseThrow(RequestRefusedException::notFound);
    if (!snapshot.isOpen(exercise)) {
      throw RequestRefusedException.of(HttpStatus.SERVICE_UNAVAILABLE, "exercise-closed");
    }
    String fileName = exercise.spec().className() + ".java";
    List<SourceFile> named = files.stream().map(file -> named(file, fileName)).toList();
    StoredSubmission submission = stamp.stamped(visitor, exerciseId, named, mode);
    admission.admit(submission).ifPresent(board::finish);
    return submission;
  }

  private static SourceFile named(SourceFile file, String otherwise) {
    return file.name().isEmpty() ? new SourceFile(otherwise, file.text()) : file;
  }
}
