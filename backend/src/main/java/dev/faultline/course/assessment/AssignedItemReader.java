package dev.faultline.course.assessment;

import dev.faultline.course.Course;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.course.CourseTable;
import dev.faultline.course.grade.GradeService;
import dev.faultline.course.grade.RecordedAttempt;
import dev.faultline.coursework.ItemKey;
import dev.faultline.coursework.NewAttempt;
import dev.faultline.submission.SubmissionTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Lists the items that are assigned to an account, in its present and former courses.
@Component
final class AssignedItemReader {

  private final CourseTable courses;
  private final CourseMemberTable members;
  private final GradeService grades;
  private final SubmissionTable submissions;

  AssignedItemReader(
      CourseTable courses,
      CourseMemberTable members,
      GradeService grades,
      SubmissionTable submissions) {
    this.courses = courses;
    this.members = members;
    this.grades = grades;
    this.submissions = submissions;
  }

  Map<ItemKey, List<AssignedItem>> of(UUID account, Instant now) {
    return members.ofAccount(account).stream()
        .filter(it -> !it.isStaff())
        .flatMap(learner ->
            courses.find(learner.course()).stream().flatMap(course -> items(course, learner, now)))
        .collect(Collectors.groupingBy(AssignedItem::key));
  }

  /// Whether `attempt` submits code that has already used an attempt at `assigned`.
  boolean repeatsCode(AssignedItem assigned, NewAttempt attempt) {
    return attempt
        .submission()
        .flatMap(submissions::find)
        .filter(submitted ->
            assigned.item().assessed().reversed().stream()
                .filter(RecordedAttempt::usesAttempt)
                .map(it -> it.result().submission().flatMap(submissions::find))
                .anyMatch(earlier -> earlier.filter(submitted::hasSameCode).isPresent()))
        .isPresent();
  }

  private Stream<AssignedItem> items(Course course, CourseMember learner, Instant now) {
    return grades.of(learner).assignments().stream()
        .flatMap(grade ->
            grade.items().stream()
                .map(item -> new AssignedItem(course, learner, grade, item, now)));
  }
}
