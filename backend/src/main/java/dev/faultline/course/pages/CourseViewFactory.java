package dev.faultline.course.pages;

import dev.faultline.content.Language;
import dev.faultline.content.LessonBacklinks;
import dev.faultline.course.AssignmentTable;
import dev.faultline.course.Course;
import dev.faultline.course.CourseAccess;
import dev.faultline.course.ItemCatalogue;
import dev.faultline.course.grade.AssignmentGrade;
import dev.faultline.course.grade.GradeService;
import dev.faultline.course.grade.ItemGrade;
import dev.faultline.course.grade.LearnerGrades;
import dev.faultline.web.PublicUrl;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;

/// Builds the models of a course's front page.
@Component
final class CourseViewFactory {

  private final AssignmentTable assignments;
  private final GradeService grades;
  private final ItemCatalogue items;
  private final PublicUrl publicUrl;
  private final Clock clock;

  /// @param state `open`, `late` (late work is still accepted) or `closed`
  record LearnerAssignmentView(
      AssignmentGrade grade, String state, Instant closesAt, List<LearnerItemView> items) {}

  record LearnerItemView(ItemCatalogue.ItemLabel label, ItemGrade grade) {}

  CourseViewFactory(
      AssignmentTable assignments,
      GradeService grades,
      ItemCatalogue items,
      PublicUrl publicUrl,
      Clock clock) {
    this.assignments = assignments;
    this.grades = grades;
    this.items = items;
    this.publicUrl = publicUrl;
    this.clock = clock;
  }

  Map<String, Object> teaching(Course course, Language language, ServerWebExchange exchange) {
    return new HashMap<>(
        Map.of(
            "course", course,
            "assignments", assignments.of(course.id()),
            "now", clock.instant(),
            "joinLink",
                publicUrl.link(exchange, "/" + language.code() + "/join/" + course.joinCode()),
            "form", new CourseForm(course.title(), course.zone().getId()),
            "zones", CourseListPages.zones()));
  }

  /// The assignments that have opened. Those that still accept work come first.
  Map<String, Object> learning(CourseAccess.Membership learner, Language language) {
    Instant now = clock.instant();
    LearnerGrades own = grades.of(learner.member());
    List<LearnerAssignmentView> opened =
        own.assignments().stream()
            .filter(it -> !it.assignment().opensAt().isAfter(now))
            .map(it -> view(it, now, language))
            .sorted(Comparator.comparing(it -> it.state().equals("closed")))
            .toList();
    List<LessonBacklinks.Way> lessons =
        items.ownLessons(learner.course().id()).stream()
            .map(it ->
                new LessonBacklinks.Way(
                    "/" + language.code() + "/lessons/" + it.id(), it.text(language).title()))
            .toList();
    return Map.of(
        "course",
        learner.course(),
        "assignments",
        opened,
        "total",
        own.total(now),
        "ownLessons",
        lessons);
  }

  private LearnerAssignmentView view(AssignmentGrade grade, Instant now, Language language) {
    Instant closesAt = grade.assignment().latePolicy().closesAt(grade.dueAt());
    String afterDeadline = now.isAfter(closesAt) ? "closed" : "late";
    return new LearnerAssignmentView(
        grade,
        now.isAfter(grade.dueAt()) ? afterDeadline : "open",
        closesAt,
        grade.items().stream()
            .map(it -> new LearnerItemView(items.label(it.item(), language), it))
            .toList());
  }
}
