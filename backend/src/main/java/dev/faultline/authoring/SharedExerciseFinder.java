package dev.faultline.authoring;

import dev.faultline.submission.StoredSubmission;
import dev.faultline.submission.SubmissionTable;
import dev.faultline.submission.VerdictShareTable;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Finds the exercise of a shared verdict or a submission, whose pages show parts of it.
@Component
record SharedExerciseFinder(VerdictShareTable shares, SubmissionTable submissions) {

  Optional<String> exerciseOf(String token) {
    return shares.submission(token).flatMap(submissions::find).map(StoredSubmission::exercise);
  }

  /// The exercise of the submission with the id `submission`, if there is one.
  Optional<String> exerciseOfSubmission(String submission) {
    try {
      return submissions.find(UUID.fromString(submission.trim())).map(StoredSubmission::exercise);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
