package dev.faultline.submission.grading;

import dev.faultline.content.model.Exercise;
import dev.faultline.grader.GradingProgressListener;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.submission.EarnedScore;
import dev.faultline.submission.StoredSubmission;
import org.springframework.stereotype.Component;

/// Grades stored submissions, and with them whatever [EarnedScore] needs to know for their
/// verdicts.
@Component
public final class CourseworkGrader {
  private final GraderGateway grader;
  private final EarnedScore earned;

  CourseworkGrader(GraderGateway grader, EarnedScore earned) {
    this.grader = grader;
    this.earned = earned;
  }

  public GraderGateway gateway() {
    return grader;
  }

  /// Grades `stored` in the background, against `exercise`.
  public Verdict grade(StoredSubmission stored, Exercise exercise) {
    return prepared(
        stored,
        exercise,
        grader.grade(
            new Submission(exercise.spec(), stored.files(), stored.mode()),
            GradingProgressListener.NONE));
  }

  /// Returns `verdict`, once what it earns can be computed.
  Verdict prepared(StoredSubmission stored, Exercise exercise, Verdict verdict) {
    earned.prepare(stored, exercise, verdict, it -> grader.grade(it, GradingProgressListener.NONE));
    return verdict;
  }

  /// What `verdict`, which this class has given, earns in a course.
  public int earned(StoredSubmission stored, Exercise exercise, Verdict verdict) {
    return earned.of(stored, exercise, verdict);
  }
}
