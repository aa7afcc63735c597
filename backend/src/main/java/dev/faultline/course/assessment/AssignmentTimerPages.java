package dev.faultline.course.assessment;

import dev.faultline.course.AssignmentTable;
import dev.faultline.course.CourseAccess;
import dev.faultline.course.CourseMember;
import dev.faultline.course.MemberAssignment;
import dev.faultline.course.grade.AssignmentGrade;
import dev.faultline.course.grade.GradeService;
import dev.faultline.coursework.AssignmentState;
import dev.faultline.visitor.Requester;
import dev.faultline.web.Page;
import dev.faultline.web.RequestRefusedException;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/// Starts a learner's timer for an assignment with a time limit.
@RestController
final class AssignmentTimerPages {

  private final CourseAccess access;
  private final GradeService grades;
  private final AssignmentTable assignments;
  private final Clock clock;

  AssignmentTimerPages(
      CourseAccess access, GradeService grades, AssignmentTable assignments, Clock clock) {
    this.access = access;
    this.grades = grades;
    this.assignments = assignments;
    this.clock = clock;
  }

  @PostMapping("/{language:zh|en}/courses/{course}/assignments/{assignment}/start")
  Page start(@PathVariable UUID course, @PathVariable UUID assignment, Requester requester) {
    CourseMember learner = access.member(course, requester).member();
    AssignmentGrade grade =
        grades.of(learner).find(assignment).orElseThrow(RequestRefusedException::notFound);
    Instant now = clock.instant();
    if (grade.state(now) == AssignmentState.NOT_STARTED) {
      assignments.start(new MemberAssignment(learner.id(), assignment), now);
    }
    return Page.redirect("courses/" + course + "#assignment-" + assignment);
  }
}
