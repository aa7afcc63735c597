package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.Html.textOnce;
import static dev.faultline.server.fixture.TestTerm.BROKEN;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.QUIZ;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Grades, points and titles on the pages and in the exports.
@Tag("slow")
class GradeDisplayTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser learner = term.learner();
  private final Browser teacher = term.teacher();

  @ParameterizedTest
  @CsvSource({"49.95, 4.995", "99.99, 9.999", "59.96, 5.996"})
  void overrideIsTheSameNumberEverywhere(String percent, String points) {
    String lab = term.assign("EXERCISE:" + COFFEE);

    teacher.post(term.learnerPage() + "/overrides/" + lab, "percent", percent, "reason", "Oral");

    assertThat(
            List.of(
                learner.body(term.page()),
                teacher.body(term.learnerPage()),
                teacher.body(term.page()),
                teacher.body(term.page() + "/audit")))
        .allMatch(it -> it.contains(percent + "%"));
    assertThat(teacher.body(term.page() + "/gradebook")).has(elementWithText("td", percent + "*"));
    assertThat(csv("moodle")).contains("," + percent + ",");
    assertThat(csv("canvas")).contains("," + points + ",");
    assertThat(term.grade(lab)).isEqualTo(Double.parseDouble(percent));
  }

  @Test
  void computedGradeIsNotRoundedUpToFullMarks() {
    String lab =
        term.assign(
            "EXERCISE:" + COFFEE,
            "EXERCISE:" + COFFEE,
            "1000",
            "item",
            "QUIZ:" + QUIZ,
            "QUIZ:" + QUIZ,
            "0.01");

    term.submit(learner, COFFEE, RIGHT);

    assertThat(term.grade(lab)).isEqualTo(99.99);
    assertThat(learner.body(term.page())).has(mainText("99.99%")).has(noText("100%"));
  }

  @Test
  void halfPointsSurviveTheFormTheApiAndTheExport() {
    String lab = term.assign("EXERCISE:" + COFFEE, "EXERCISE:" + COFFEE, "0,5");

    term.submit(learner, COFFEE, RIGHT);

    assertThat(term.grade(lab)).isEqualTo(100);
    assertThat(learner.body(term.page())).has(mainText("0.5 / 0.5"));
    assertThat(teacher.body(term.page())).has(mainText("0.5 points"));
    assertThat(teacher.body(term.page() + "/assignments/" + lab)).has(elements("[value='0.5']"));
    assertThat(term.json("").toString()).contains("\"points\":0.5}", "\"points\":100}");
    assertThat(csv("canvas")).contains(",0.5,100", ",0.50,\r\n");
  }

  @Test
  void blackboardFileHasUserNamesAndPoints() {
    term.override(term.assign("EXERCISE:" + COFFEE), "37");

    assertThat(csv("blackboard"))
        .containsPattern("^\\W?Username,")
        .contains("\n" + term.course().member().email() + ",", ",3.70");
  }

  @ParameterizedTest
  @ValueSource(strings = {"moodle", "canvas", "blackboard"})
  void exportColumnsHaveDistinctTitles(String format) {
    List<String> titles =
        List.of("Drill", "Drill", "Drill #2", "drill", "Total", "ID", "Full name", "=1", "'=1");
    for (int i = 0; i < titles.size(); i++) {
      teacher.post(
          term.page() + "/assignments",
          "title",
          titles.get(i),
          "due",
          term.in(60 + i),
          "item",
          "QUIZ:" + QUIZ);
    }

    List<String> columns = List.of(csv(format).lines().findFirst().orElseThrow().split(",", -1));

    assertThat(columns).containsSequence("Drill", "Drill #3", "Drill #2", "drill #4");
    assertThat(columns).map(it -> it.toLowerCase(Locale.ROOT)).doesNotHaveDuplicates();
  }

  @Test
  void assignmentListShowsSubmissionsAndTheirMean() {
    term.assign("EXERCISE:" + COFFEE);
    term.submit(learner, COFFEE, RIGHT);
    for (String source : List.of(WRONG, BROKEN)) {
      Browser classmate = TestAccounts.signedIn(server, "Cy", AccountRole.LEARNER).browser();
      classmate.post(term.joinLink());
      term.submit(classmate, COFFEE, source);
    }

    assertThat(teacher.body(term.page()))
        .has(mainText("Submitted: 2 of 3", "graded: 50%", "Submitted: 0 of 3"))
        .has(textOnce("Mean of"));
  }

  @Test
  void withheldWorkIsSubmittedButHasNoMean() {
    term.assign("EXERCISE:" + COFFEE, "withholds", "on");

    term.submit(learner, COFFEE, RIGHT);

    assertThat(teacher.body(term.page())).has(mainText("Submitted: 1 of 1")).has(noText("Mean of"));
  }

  private String csv(String format) {
    return teacher.body(term.page() + "/gradebook.csv?unfinished=true&format=" + format);
  }
}
