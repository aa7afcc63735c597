package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.LearnerSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Extensions and accommodations.
@Tag("slow")
class ExtensionTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser learner = term.learner();
  private final Browser teacher = term.teacher();

  @Test
  void dateMinutesAndAttemptsChangeIndependently() {
    String exam = exam(50, 120);
    String later = term.in(600);

    term.extend(exam, "due", deadline(exam), "extraMinutes", "20");
    term.extend(exam, "due", later, "extraMinutes", "");
    term.extend(exam, "extraAttempts", "2");
    assertThat(window(exam)).isEqualTo(later + ", 70 min, 3 attempts");

    term.extend(exam, "due", deadline(exam), "extraMinutes", "30");
    assertThat(window(exam)).isEqualTo(later + ", 80 min, 3 attempts");
    assertThat(teacher.body(page(exam) + "/extensions?member=" + term.course().member().id()))
        .has(elements("[value='" + later.replace(' ', 'T') + "']", "[value=30]", "[value=2]"));

    term.extend(
        exam, "complete", "yes", "due", deadline(exam), "extraMinutes", "30", "extraAttempts", "");
    assertThat(window(exam)).isEqualTo(deadline(exam) + ", 80 min, 1 attempts");

    term.extend(exam);
    assertThat(window(exam)).isEqualTo(deadline(exam) + ", 50 min, 1 attempts");
    assertThat(teacher.body(term.page() + "/audit"))
        .has(
            mainText(
                "from 0 to 20",
                "from 20 to 30",
                "from 30 to 0",
                "from 0 to 2.",
                "from 2 to 0.",
                "to " + later,
                "Removed the later deadline"));
  }

  @Test
  void extraMinutesFollowAnAssignmentThatMovesEarlier() {
    String exam = exam(50, 600);
    term.extend(exam, "due", deadline(exam), "extraMinutes", "20");
    String earlier = term.in(120);

    teacher.post(
        page(exam),
        "title",
        "Exam",
        "due",
        earlier,
        "item",
        "EXERCISE:" + COFFEE,
        "assessed",
        "true",
        "acceptsPublicItems",
        "on",
        "limitMinutes",
        "50");

    assertThat(window(exam)).isEqualTo(earlier + ", 70 min, 0 attempts");
  }

  @Test
  void deadlineThatCutsOffExtraTimeIsShownBeforeAndAfterSaving() {
    String exam = exam(40, 40);

    assertThat(term.extend(exam, "extraMinutes", "20", "preview", "yes").getResponseBody())
        .has(mainText("of these 60 minutes", "set a later deadline too"));
    assertThat(window(exam)).contains("40 min");

    term.extend(exam, "due", deadline(exam), "extraMinutes", "20");
    term.start(exam);
    assertThat(List.of(teacher.body(page(exam)), learner.body(term.page())))
        .allMatch(it -> it.contains("of these 60 minutes"));
    assertThat(teacher.body(term.page())).has(mainText("the deadline cuts off: 1"));

    term.extend(exam, "due", term.in(70));
    assertThat(teacher.body(page(exam)) + teacher.body(term.page()))
        .has(noText("of these 60 minutes", "cuts off"));
  }

  @Test
  void previewWarnsOfWorkThatWouldNoLongerCount() {
    String exam = exam(10, 120);
    term.extend(exam, "extraMinutes", "20");
    term.start(exam);
    term.waitMinutes(15);
    term.submit(learner, COFFEE, RIGHT);

    assertThat(term.extend(exam, "extraMinutes", "0", "preview", "yes").getResponseBody())
        .has(mainText("no longer be in time: 1"));
    assertThat(term.grade(exam)).isEqualTo(100);
  }

  @Test
  void invalidValueChangesNothingAndStaysInTheForm() {
    String exam = exam(50, 120);

    EntityExchangeResult<String> refused =
        term.extend(exam, "due", term.in(30), "extraMinutes", "25");

    assertThat(refused.getStatus().value()).isEqualTo(400);
    assertThat(refused.getResponseBody())
        .has(mainText("is not later than the deadline"))
        .has(elements("[value=25]"));
    assertThat(window(exam)).contains("50 min");
  }

  @Test
  void extraAttemptIsUsable() {
    String exam = exam(0, 60);
    term.submit(learner, COFFEE, WRONG);
    assertThat(learner.submit(COFFEE, RIGHT, "submit").getStatus().value()).isEqualTo(409);

    term.extend(exam, "extraAttempts", "1");
    term.submit(learner, COFFEE, RIGHT);

    assertThat(learner.body(term.page())).has(mainText("10 / 10", "Attempts used: 2 of 2"));
  }

  @Test
  void accommodationAppliesToEveryAssessmentButShortensNoStartedTimer() {
    String running = exam(20, 120);
    term.start(running);

    accommodate("1,5");
    String later = exam(25, 120);
    term.extend(later, "extraMinutes", "2");
    assertThat(window(running)).contains("30 min");
    assertThat(window(later)).contains("40 min");

    accommodate("1");
    assertThat(window(running)).contains("30 min");
    assertThat(window(later)).contains("27 min");
    assertThat(teacher.body(term.page() + "/audit"))
        .has(mainText("from 1 to 1.5 times", "from 1.5 to 1 times"));
    assertThat(accommodate("0.5").getResponseBody())
        .has(mainText("1 for none)” cannot be “0.5”", "from 1 to 10"));
  }

  @Test
  void accommodationMovesADeadlineThatWouldCutItOff() {
    accommodate("1.5");
    String exam = exam(60, 60);
    assertThat(learner.body(term.page())).has(noText("leaves only 60", "leaves only 59"));

    term.start(exam);
    term.waitMinutes(85);
    term.submit(learner, COFFEE, RIGHT);

    assertThat(term.grade(exam)).isEqualTo(100);
  }

  @Test
  void accommodationMovesTheDeadlineOnlyByItsOwnMinutes() {
    String exam = exam(60, 60);
    Instant classDueAt = term.record(exam).assignment().dueAt();
    term.waitMinutes(40);
    term.start(exam);

    accommodate("1.5");
    accommodate("1.5");

    assertThat(term.record(exam).schedule().closesAt())
        .isEqualTo(classDueAt.plus(Duration.ofMinutes(30)));
  }

  @Test
  void accommodationLeavesADeadlineThatCutsNothingOff() {
    accommodate("1.5");
    String exam = exam(20, 120);

    term.start(exam);

    assertThat(term.record(exam).schedule().dueAt())
        .isEqualTo(term.record(exam).assignment().dueAt());
  }

  private EntityExchangeResult<String> accommodate(String factor) {
    return teacher.post(term.learnerPage() + "/accommodation", "timeFactor", factor);
  }

  private String exam(int minutes, int dueInMinutes) {
    return term.assign(
        "EXERCISE:" + COFFEE,
        "assessed",
        "true",
        "maxAttempts",
        "1",
        "limitMinutes",
        String.valueOf(minutes),
        "due",
        term.in(dueInMinutes));
  }

  private String page(String exam) {
    return term.page() + "/assignments/" + exam;
  }

  private String deadline(String exam) {
    return term.course().course().format(term.record(exam).assignment().dueAt());
  }

  private String window(String exam) {
    LearnerSchedule times = term.record(exam).schedule();
    return "%s, %d min, %d attempts"
        .formatted(term.course().course().format(times.dueAt()), times.minutes(), times.attempts());
  }
}
