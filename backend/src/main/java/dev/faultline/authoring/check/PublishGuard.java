package dev.faultline.authoring.check;

import dev.faultline.authoring.CourseContentCache;
import dev.faultline.content.model.ContentNamespace;
import dev.faultline.course.Assignment;
import dev.faultline.course.AssignmentItem;
import dev.faultline.course.AssignmentTable;
import dev.faultline.course.CourseSchedule;
import dev.faultline.course.MemberScope;
import dev.faultline.web.RequestRefusedException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Refuses a publication whose effect on the course's assignments is harmful or unknown.
@Component
public final class PublishGuard {

  private final CourseContentCache contents;
  private final AssignmentTable assignments;
  private final GradePreview preview;
  private final Clock clock;

  /// An assigned item that the draft lacks.
  ///
  /// @param assignment its title
  /// @param isNeeded whether it is published, and learners can still earn its points. Under a new
  ///   name it would be practice, and show its key.
  public record MissingItem(String id, String assignment, boolean isNeeded) {}

  PublishGuard(
      CourseContentCache contents, AssignmentTable assignments, GradePreview preview, Clock clock) {
    this.preview = preview;
    this.contents = contents;
    this.assignments = assignments;
    this.clock = clock;
  }

  /// @param acceptsLate whether the instructor has seen that the grade preview omits new
  ///   submissions
  void require(UUID course, ContentCheck passed, boolean acceptsLate) {
    for (MissingItem it : missingItems(course)) {
      if (it.isNeeded()) {
        throw RequestRefusedException.of(
            HttpStatus.CONFLICT, "content-assigned", it.id(), it.assignment());
      }
    }
    if (!acceptsLate && preview.lateSubmissions(course, passed) > 0) {
      throw RequestRefusedException.of(HttpStatus.CONFLICT, "content-late");
    }
  }

  List<MissingItem> missingItems(UUID course) {
    Set<String> drafted = itemIds(ContentNamespace.draft(course));
    Set<String> published = itemIds(ContentNamespace.published(course));
    CourseSchedule schedule = assignments.schedule(MemberScope.allOf(course));
    List<MissingItem> missing = new ArrayList<>();
    for (Assignment assignment : schedule.assignments()) {
      boolean hasEnded = clock.instant().isAfter(schedule.endsAt(assignment));
      assignment.items().stream()
          .map(AssignmentItem::id)
          .filter(id -> ContentNamespace.of(id).isPresent())
          .map(ContentNamespace::local)
          .filter(id -> !drafted.contains(id))
          .distinct()
          .forEach(id ->
              missing.add(
                  new MissingItem(id, assignment.title(), !hasEnded && published.contains(id))));
    }
    return missing;
  }

  private Set<String> itemIds(ContentNamespace namespace) {
    return contents.of(namespace).catalogue().lessons().stream()
        .flatMap(it -> Stream.concat(it.steps().stream(), it.quizIds().stream()))
        .map(ContentNamespace::local)
        .collect(Collectors.toSet());
  }
}
