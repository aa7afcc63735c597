package dev.faultline.course.grade;

import dev.faultline.course.Assignment;
import dev.faultline.course.AssignmentItem;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseSchedule;
import dev.faultline.course.LearnerSchedule;
import dev.faultline.course.MemberAssignment;
import dev.faultline.course.MemberItem;
import dev.faultline.coursework.ItemKey;
import dev.faultline.coursework.ItemKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes grades from a course's records, as they stand at `now`.
record GradeCalculator(
    CourseSchedule schedule,
    Map<MemberItem, List<RecordedAttempt>> recorded,
    Map<MemberAssignment, GradeOverride> overrides,
    Map<MemberItem, GradeOverride> itemOverrides,
    Instant now) {

  /// Grades every assignment.
  ///
  /// @param work what is in the learner's account
  LearnerGrades grades(CourseMember learner, Map<ItemKey, List<ItemAttempt>> work) {
    List<AssignmentGrade> grades = new ArrayList<>();
    for (Assignment assignment : schedule.assignments()) {
      LearnerSchedule times = schedule.of(learner, assignment);
      List<ItemGrade> items = new ArrayList<>();
      for (AssignmentItem item : assignment.items()) {
        MemberItem cell = new MemberItem(learner.id(), assignment.id(), item.key());
        List<RecordedAttempt> assessed =
            assignment.isAssessed()
                ? recorded.getOrDefault(cell, List.of()).stream()
                    .filter(RecordedAttempt::isAssessed)
                    .toList()
                : List.of();
        List<ItemAttempt> attempts =
            assignment.isAssessed()
                ? assessedAttempts(item, assessed, times)
                : practiceAttempts(cell, times, work);
        items.add(
            ItemGrade.of(item, attempts, times.dueAt(), assignment.latePolicy())
                .with(assessed, Optional.ofNullable(itemOverrides.get(cell))));
      }
      grades.add(
          new AssignmentGrade(
              assignment,
              times,
              items,
              Optional.ofNullable(
                  overrides.get(new MemberAssignment(learner.id(), assignment.id()))),
              now));
    }
    return new LearnerGrades(learner, grades);
  }

  private List<ItemAttempt> practiceAttempts(
      MemberItem cell, LearnerSchedule times, Map<ItemKey, List<ItemAttempt>> work) {
    List<ItemAttempt> live =
        schedule.isFrozen(cell, times.closesAt())
            ? List.of()
            : work.getOrDefault(cell.item(), List.of());
    List<RecordedAttempt> copies = recorded.get(cell);
    return copies == null ? live : Stream.concat(live.stream(), results(copies)).toList();
  }

  /// Only the last answer to a quiz counts. Its score would give the key away, so it stays pending
  /// until the whole class has finished.
  private List<ItemAttempt> assessedAttempts(
      AssignmentItem item, List<RecordedAttempt> all, LearnerSchedule times) {
    List<ItemAttempt> inTime =
        results(all).filter(it -> !it.receivedAt().isAfter(times.closesAt())).toList();
    if (item.kind() != ItemKind.QUIZ || inTime.isEmpty()) {
      return inTime;
    }
    ItemAttempt last = inTime.getLast();
    return List.of(
        now.isAfter(times.resultsAt())
            ? last
            : new ItemAttempt(Optional.empty(), last.receivedAt(), 0, /* isPending= */ true));
  }

  private static Stream<ItemAttempt> results(List<RecordedAttempt> attempts) {
    return attempts.stream().filter(RecordedAttempt::mayCount).map(RecordedAttempt::result);
  }
}
