package dev.faultline.course.review;

import dev.faultline.content.Language;
import dev.faultline.course.Course;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.course.ItemCatalogue;
import dev.faultline.course.grade.AssignmentGrade;
import dev.faultline.course.grade.GradeService;
import dev.faultline.course.grade.ItemGrade;
import dev.faultline.coursework.ItemKind;
import dev.faultline.web.RequestRefusedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Builds the instructor's view of one learner.
@Component
final class LearnerViewFactory {

  private static final int MAX_LISTED = 50;

  private final CourseMemberTable members;
  private final GradeService grades;
  private final ItemCatalogue items;
  private final ClassSubmissionReader submissions;

  record ReviewedAssignment(AssignmentGrade grade, List<ReviewedItem> items) {}

  record ReviewedItem(
      ItemCatalogue.ItemLabel label,
      ItemGrade grade,
      List<ClassSubmissionReader.ClassSubmission> submissions) {}

  LearnerViewFactory(
      CourseMemberTable members,
      GradeService grades,
      ItemCatalogue items,
      ClassSubmissionReader submissions) {
    this.members = members;
    this.grades = grades;
    this.items = items;
    this.submissions = submissions;
  }

  CourseMember learner(UUID course, UUID member) {
    return members
        .find(course, member)
        .filter(it -> !it.isStaff())
        .orElseThrow(RequestRefusedException::notFound);
  }

  Map<String, Object> model(Course course, CourseMember learner, Language language) {
    List<ReviewedAssignment> assignments =
        grades.of(learner).assignments().stream()
            .map(grade ->
                new ReviewedAssignment(
                    grade, grade.items().stream().map(it -> item(it, learner, language)).toList()))
            .toList();
    return new HashMap<>(Map.of("course", course, "learner", learner, "assignments", assignments));
  }

  private ReviewedItem item(ItemGrade grade, CourseMember learner, Language language) {
    boolean isExercise = grade.item().kind() == ItemKind.EXERCISE;
    return new ReviewedItem(
        items.label(grade.item(), language),
        grade,
        isExercise
            ? submissions.of(learner, grade.item().id()).stream().limit(MAX_LISTED).toList()
            : List.of());
  }
}
