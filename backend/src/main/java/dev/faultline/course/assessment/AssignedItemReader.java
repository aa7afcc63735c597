package dev.faultline.course.assessment;

import dev.faultline.course.Course;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.course.CourseTable;
import dev.faultline.course.grade.GradeService;
import dev.faultline.coursework.ItemKey;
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

  AssignedItemReader(CourseTable courses, CourseMemberTable members, GradeService grades) {
    this.courses = courses;
    this.members = members;
    this.grades = grades;
  }

  Map<ItemKey, List<AssignedItem>> of(UUID account, Instant now) {
    return members.ofAccount(account).stream()
        .filter(it -> !it.isStaff())
        .flatMap(learner ->
            courses.find(learner.course()).stream().flatMap(course -> items(course, learner, now)))
        .collect(Collectors.groupingBy(AssignedItem::key));
  }

  private Stream<AssignedItem> items(Course course, CourseMember learner, Instant now) {
    return grades.of(learner).assignments().stream()
        .flatMap(grade ->
            grade.items().stream()
                .map(item -> new AssignedItem(course, learner, grade, item, now)));
  }
}
