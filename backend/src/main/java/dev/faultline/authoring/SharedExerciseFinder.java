package dev.faultline.authoring;

import dev.faultline.submission.StoredSubmission;
import dev.faultline.submission.SubmissionTable;
import dev.faultline.submission.VerdictShareTable;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Finds the exercise of a shared verdict, whose page quotes that exercise's rules.
@Component
record SharedExerciseFinder(VerdictShareTable shares, SubmissionTable submissions) {

  Optional<String> exerciseOf(String token) {
    return shares.submission(token).flatMap(submissions::find).map(StoredSubmission::exercise);
  }
}
