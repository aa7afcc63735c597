package dev.faultline.course.pages;

import dev.faultline.content.model.Language;
import dev.faultline.course.Assignment;
import dev.faultline.course.CourseAccess;
import dev.faultline.course.assessment.AssignmentTimerService;
import dev.faultline.course.team.CourseTeams;
import dev.faultline.visitor.Requester;
import dev.faultline.web.Page;
import dev.faultline.web.RequestRefusedException;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/// The target of a learner's *Start* button.
@RestController
record AssignmentStartPages(
    CourseAccess access,
    AssignmentService assignments,
    AssignmentTimerService timers,
    LearningViewFactory learning,
    CourseTeams teams) {

  record StartForm(@Nullable String roomCode) {}

  @PostMapping("/{language:zh|en}/courses/{course}/assignments/{assignment}/start")
  Page start(
      Language language,
      @PathVariable UUID course,
      @PathVariable UUID assignment,
      @ModelAttribute StartForm form,
      Requester requester) {
    CourseAccess.Membership learner = access.member(course, requester);
    Assignment started = assignments.find(learner.course(), assignment);
    try {
      timers.start(learner.member(), started, Objects.toString(form.roomCode(), ""), requester);
      return Page.redirect("courses/" + course + "#assignment-" + assignment);
    } catch (RequestRefusedException e) {
      return Page.form(
              "course/learning",
              teams.withTeams(learner.member(), learning.model(learner, language)))
          .at("courses/" + course)
          .refused(e);
    }
  }
}
