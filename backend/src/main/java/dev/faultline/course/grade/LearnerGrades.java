package dev.faultline.course.grade;

import dev.faultline.course.CourseMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// One row of the gradebook.
///
/// @param assignments by the course's due dates, including those that have not opened
public record LearnerGrades(CourseMember member, List<AssignmentGrade> assignments) {

  public LearnerGrades {
    assignments = List.copyOf(assignments);
  }

  /// The weighted mean of the assignments that have opened by `now`, from 0 to 100.
  public double total(Instant now) {
    List<AssignmentGrade> open =
        assignments.stream().filter(it -> !it.assignment().opensAt().isAfter(now)).toList();
    int weights = open.stream().mapToInt(it -> it.assignment().weight()).sum();
    return open.stream().mapToDouble(it -> it.percent() * it.assignment().weight()).sum()
        / Math.max(1, weights);
  }

  public Optional<AssignmentGrade> find(UUID assignment) {
    return assignments.stream().filter(it -> it.assignment().id().equals(assignment)).findFirst();
  }
}
