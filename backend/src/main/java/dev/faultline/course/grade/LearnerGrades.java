package dev.faultline.course.grade;

import dev.faultline.course.CourseMember;
import dev.faultline.course.GradeNumbers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// One row of the gradebook.
///
/// @param assignments by the course's due dates, including those that have not opened
public record LearnerGrades(CourseMember member, List<AssignmentGrade> assignments) {

  public LearnerGrades {
    assignments = List.copyOf(assignments);
  }

  /// The weighted mean of the assignments that have opened by `now`, from 0 to 100. It leaves out
  /// those that are not due, and must not be shown while it [waits][#totalWaits].
  public double total(Instant now) {
    List<AssignmentGrade> open = inTotal(now).toList();
    int weights = open.stream().mapToInt(it -> it.assignment().weight()).sum();
    return GradeNumbers.percent(
        open.stream().mapToDouble(it -> it.exactPercent() * it.assignment().weight()).sum()
            / Math.max(1, weights));
  }

  /// Whether a part of the total waits for staff.
  public boolean totalWaits(Instant now) {
    return inTotal(now).anyMatch(it -> it.assignment().weight() > 0 && it.waitsForStaff());
  }

  /// Whether the total has a part, and all its parts are known.
  public boolean isTotalKnown(Instant now) {
    return hasTotal(now)
        && !totalWaits(now)
        && inTotal(now).allMatch(it -> isKnown(it) || it.waitsForStaff());
  }

  public int freeDaysUsed() {
    return assignments.stream().mapToInt(AssignmentGrade::freeDays).sum();
  }

  public Optional<AssignmentGrade> find(UUID assignment) {
    return assignments.stream().filter(it -> it.assignment().id().equals(assignment)).findFirst();
  }

  /// False for a roster entry without an override. It may not even be a learner: Moodle's roster
  /// lists non-editing teachers as learners.
  public boolean has(AssignmentGrade grade) {
    return !member.isUnclaimed() || grade.isOverridden();
  }

  public boolean hasTotal(Instant now) {
    return inTotal(now).anyMatch(this::has);
  }

  /// Whether the learner has `grade`, and it is not waiting for its deadline, for staff, or for an
  /// item's first verdict.
  public boolean isKnown(AssignmentGrade grade) {
    return grade.override().isPresent()
        || (has(grade)
            && !grade.isNotDue()
            && !grade.waitsForStaff()
            && grade.items().stream().noneMatch(it -> it.isPending() && it.percent() == 0));
  }

  private Stream<AssignmentGrade> inTotal(Instant now) {
    return assignments.stream()
        .filter(it -> !it.assignment().opensAt().isAfter(now) && !it.isNotDue());
  }
}
