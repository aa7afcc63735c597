package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.textOnce;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestChange;
import dev.faultline.server.fixture.TestTerm;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GradeRulesTest {

  private final TestTerm term = TestTerm.create(SharedServers.scripted(TestTerm.grader()));

  @Test
  void learnerSeesTheCalculation() {
    term.save(
        "/categories",
        "name1",
        "<i>Labs",
        "weight1",
        "30%",
        "drops1",
        "1",
        "name2",
        "Midterm",
        "weight2",
        "20",
        "name3",
        "Final",
        "weight3",
        "50",
        "save",
        "yes");
    List.of("40", "80", "100").forEach(it -> term.override(term.assign("EXERCISE:" + COFFEE), it));
    term.override(term.assign("EXERCISE:" + COFFEE, "category", "Midterm"), "70");

    assertThat(term.learner().body(term.learnerPage() + "/total"))
        .has(mainText("Dropped:", "Not due:", "no grade yet"))
        .has(mainText("(<i>Labs 90 × 30 + Midterm 70 × 20) ÷ 50 = 82"))
        .has(elementWithText("b", "82"));
    assertThat(term.teacher().body(term.page() + "/gradebook"))
        .has(elementWithText("td", "(40*)"))
        .has(elementWithText("td", "90"));
    assertThat(
            term.withNewLearner("Max")
                .learner()
                .get(term.learnerPage() + "/total")
                .getStatus()
                .value())
        .isEqualTo(404);
  }

  @Test
  void previewAndMistakesSaveNothing() {
    List.of("40", "80").forEach(it -> term.override(term.assign("EXERCISE:" + COFFEE), it));

    String preview = post("name1", "Labs", "weight1", "90", "drops1", "1");
    assertThat(TestChange.effectsIn(preview)).containsExactly("Total: 60% → 80% Lea");
    assertThat(preview).has(mainText("add up to 90"));
    assertThat(post("name1", "Labs", "save", "yes"))
        .has(mainText("both a name and a weight"))
        .has(elements("[value=Labs]"));
    assertThat(
            post(
                "name1",
                "Labs",
                "weight1",
                "1",
                term.course().assignment().id().toString(),
                "2",
                "save",
                "yes"))
        .has(mainText("“Week 1” is in category 2"));
    assertThat(term.json("/grades").at("/0/total").asDouble()).isEqualTo(60);
  }

  @Test
  void excusalIsExportedAsNoGradeAndCanBeUndone() {
    String id = term.assign("EXERCISE:" + COFFEE);
    term.override(id, "37");

    term.saveForLearner("/excusals/" + id, "excused", "yes", "reason", "Conference");
    term.saveForLearner("/excusals/" + id, "excused", "yes", "reason", "Conference");

    assertThat(term.learner().body(term.page())).has(mainText("Conference", "No grade counts"));
    assertThat(term.teacher().body(term.page() + "/gradebook.csv?unfinished=true"))
        .doesNotContain(".00");
    assertThat(term.teacher().body(term.page() + "/gradebook.csv?unfinished=true&format=canvas"))
        .contains("EX");
    assertThat(term.teacher().body(term.page() + "/audit")).has(textOnce("Conference"));
    term.saveForLearner("/excusals/" + id, "excused", "no");
    assertThat(term.grade(id)).isEqualTo(37);
  }

  private String post(String... fields) {
    return String.valueOf(
        term.teacher().post(term.page() + "/categories", fields).getResponseBody());
  }
}
