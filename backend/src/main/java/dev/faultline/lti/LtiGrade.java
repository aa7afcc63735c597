package dev.faultline.lti;

import dev.faultline.course.GradeNumbers;
import dev.faultline.course.grade.AssignmentGrade;
import dev.faultline.course.grade.ItemAttempt;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/// The grade that a platform should show for one learner and assignment. No grade is sent as
/// `Pending`, since Moodle and Canvas would erase the one they have.
record LtiGrade(UUID assignment, LtiGradeKind kind, double percent) {
  enum LtiGradeKind {
    GRADED,
    /// A zero for no work, where the platform has no earlier grade from this tool.
    MISSED,
    /// Clears an earlier grade.
    BLANK
  }

  /// @param last the latest score in the same column, which may be for another assignment
  static LtiGrade of(AssignmentGrade grade, Optional<LtiScore> last, Instant now) {
    UUID id = grade.assignment().id();
    LtiGrade blank = new LtiGrade(id, LtiGradeKind.BLANK, 0);
    LtiGrade current =
        last.map(LtiScore::grade).filter(it -> it.assignment.equals(id)).orElse(blank);
    if (grade.assignment().opensAt().isAfter(now)) {
      return current;
    }
    if (grade.isPending()) {
      LtiGrade settled = graded(id, settledPercent(grade));
      return settled.percent > current.percent ? settled : current;
    }
    if (grade.isOverridden() || grade.items().stream().anyMatch(it -> it.counted().isPresent())) {
      return graded(id, grade.percent());
    }
    if (!now.isAfter(grade.dueAt())) {
      return blank;
    }
    return last.filter(LtiScore::mayHaveLeftGrade).isPresent()
        ? graded(id, 0)
        : new LtiGrade(id, LtiGradeKind.MISSED, 0);
  }

  /// The part of the grade that no outstanding verdict or extended check can take away.
  private static double settledPercent(AssignmentGrade grade) {
    return grade.percentOf(
        grade.items().stream()
            .filter(it -> !it.isPending() || it.counted().filter(ItemAttempt::isPending).isEmpty())
            .toList());
  }

  private static LtiGrade graded(UUID assignment, double percent) {
    return new LtiGrade(assignment, LtiGradeKind.GRADED, GradeNumbers.percent(percent));
  }
}
