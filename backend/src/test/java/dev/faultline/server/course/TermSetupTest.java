package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.elementsInOrder;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.mainTextInOrder;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.TestChange;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.WithServer;
import dev.faultline.teaching.course.Assignment;
import dev.faultline.teaching.course.AssignmentTable;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Syllabi, the table of dates, copies of assignments, and the learner's view for staff.
class TermSetupTest extends WithServer {

  private TestTerm term;

  @BeforeEach
  void createEmptyCourse() {
    term = TestTerm.create(server);
    server.context().getBean(AssignmentTable.class).delete(term.course().assignment().id());
  }

  @ParameterizedTest
  @CsvSource({
    "semester, 16, Week 16:, 2100-12-26 23:59",
    "engineers, 8, Week 8:, 2100-10-31 23:59",
    "project, 8, Weeks 13–14:, 2100-12-12 23:59"
  })
  void shippedSyllabusFillsItsWeeks(String id, int count, String lastTitle, String end) {
    term.save("/syllabus", "syllabus", id, "firstDay", "2100-09-06");

    assertThat(assignments()).hasSize(count);
    assertThat(assignments().getLast().title()).startsWith(lastTitle);
    assertThat(dates().getLast()).endsWith(end);
  }

  @Test
  void holidayMovesLaterWeeksAndLengthensAnAssignmentThatSpansIt() {
    term.save(
        "/syllabus",
        "syllabus",
        "project",
        "firstDay",
        "2100-09-06",
        "holiday",
        "2100-09-19",
        "holiday",
        "2100-09-27");

    assertThat(dates())
        .startsWith("2100-09-06 00:00 to 2100-09-12 23:59", "2100-09-20 00:00 to 2100-10-17 23:59");
  }

  @Test
  void syllabusIsNotAddedTwiceEvenInTheOtherLanguage() {
    term.teacher()
        .post(
            term.page().replace("/en/", "/zh/") + "/syllabus",
            "syllabus",
            "engineers",
            "firstDay",
            "2100-09-06");

    EntityExchangeResult<String> again =
        term.teacher()
            .post(term.page() + "/syllabus", "syllabus", "engineers", "firstDay", "2100-09-13");

    assertThat(again.getResponseBody()).has(mainText("already has the assignment “第 1 周：重试与幂等”"));
    assertThat(assignments()).hasSize(8);
  }

  @Test
  void syllabusWithPastDeadlinesIsAddedOnceItsZerosAreConfirmed() {
    TestChange asked =
        TestChange.send(term, "/syllabus", "syllabus", "engineers", "firstDay", "2020-09-07");

    assertThat(asked.asks()).isTrue();
    assertThat(assignments()).isEmpty();
    assertThat(asked.confirm().status()).isEqualTo(303);
    assertThat(assignments()).hasSize(8);
  }

  @Test
  void shiftMovesLaterAssignmentsAndTheirSectionsAcrossAChangeOfClocks() {
    term.save("/settings", "title", "Berlin", "timeZone", "Europe/Berlin");
    String first = assign("2100-03-01T08:00", "2100-03-07T23:59");
    String second = assign("2100-03-15T08:00", "2100-03-21T23:59");
    term.moveToSection("Monday");
    term.setSectionTimes(second, "Monday", "due", "2100-03-22T12:00");

    term.save("/dates", "from", second, "days", "14", "due-" + first, "2100-03-08T18:00");

    assertThat(term.teacher().body(term.page() + "/dates"))
        .has(
            elementsInOrder(
                "[value='2100-03-01T08:00']",
                "[value='2100-03-08T18:00']",
                "[value='2100-03-29T08:00']",
                "[value='2100-04-04T23:59']"))
        .has(mainText("after a break of 20 days"));
    assertThat(term.teacher().body(term.page())).has(mainText("Monday · Due 2100-04-05 12:00"));
    assertThat(term.teacher().body(term.page() + "/audit"))
        .has(mainText("it opens 2100-03-29 08:00"));
  }

  @Test
  void checkMayMoveTogetherWithItsExerciseButNotBeforeIt() {
    assign("2100-03-01T08:00", "2100-03-07T23:59");
    String check =
        term.assign(
            "CHECK:" + COFFEE,
            "assessed",
            "true",
            "opens",
            "2100-02-01T08:00",
            "due",
            "2100-03-09T12:00");

    term.save("/dates", "days", "60");
    List<String> shifted = dates();
    EntityExchangeResult<String> refused =
        term.teacher().post(term.page() + "/dates", "from", check, "days", "-30");

    assertThat(refused.getStatus().value()).isEqualTo(400);
    assertThat(dates()).isEqualTo(shifted).first().asString().startsWith("2100-04-30");
  }

  @Test
  void copyIsAWeekLaterAndGetsTheRubric() {
    TestMarking original =
        TestMarking.assign(term, "WRITTEN", "opens", "2100-03-01T08:00", "due", "2100-03-07T23:59");
    original.rubric(4, "");

    String form =
        term.teacher().body(term.page() + "/assignments/new?copy=" + original.assignment());
    TestMarking copy =
        TestMarking.assign(term, "WRITTEN", "manualId", Html.field(form, "manualId"));

    assertThat(form)
        .has(
            elements(
                "[value='2100-03-08T08:00']",
                "[value='2100-03-14T23:59']",
                "form[action$='/assignments']"));
    assertThat(copy.item()).isNotEqualTo(original.item());
    assertThat(term.teacher().body(copy.path() + "/rubric")).has(elements("[value=Invariant]"));
  }

  @Test
  void staffSeeWhatALearnerSeesOnAnyDay() {
    assign("2100-03-01T08:00", "2100-03-07T23:59");
    assign("2100-03-15T08:00", "2100-03-21T23:59");
    String page = term.page() + "/learner-view";

    assertThat(term.teacher().body(page))
        .has(mainText("Lab 0", "One coffee machine", "Not submitted"))
        .doesNotContain("Lab 1")
        .has(noLink("/leave"));
    assertThat(term.teacher().body(page + "?day=2100-03-16"))
        .has(mainTextInOrder("Total so far: 0%", "Lab 1", "Lab 0", "Closed"));
  }

  private String assign(String opens, String due) {
    return term.assign("EXERCISE:" + COFFEE, "opens", opens, "due", due);
  }

  private List<Assignment> assignments() {
    return server.context().getBean(AssignmentTable.class).of(term.course().course().id());
  }

  private List<String> dates() {
    return assignments().stream()
        .map(it ->
            term.course().course().format(it.opensAt())
                + " to "
                + term.course().course().format(it.dueAt()))
        .toList();
  }
}
