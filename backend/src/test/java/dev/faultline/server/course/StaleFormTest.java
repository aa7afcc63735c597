package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestChange;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestTerm;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// A form that was opened before somebody changed the same setting is refused.
class StaleFormTest {

  private static final String COFFEE = "EXERCISE:" + TestTerm.COFFEE;

  private final TestTerm term = TestTerm.create(SharedServers.scripted(TestTerm.grader()));

  @Test
  void anOldAssignmentFormDoesNotDeleteAnItemThatWasAddedSince() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    String oldTab = TestChange.revision(term);
    TestChange first =
        TestChange.edit(
            report,
            oldTab,
            "manualId",
            "",
            "manualKind",
            "PDF",
            "manualTitle",
            "Scan",
            "manualPoints",
            "5");
    assertThat(first.status()).isEqualTo(303);

    TestChange second = TestChange.edit(report, oldTab, "lateDays", "3");

    assertThat(second.status()).isEqualTo(409);
    assertThat(second.page())
        .has(mainText("Ida changed this at"))
        .containsPattern("name=\"lateDays\"[^>]*value=\"3\"");
    assertThat(term.record(report.assignment()).items()).hasSize(3);
    TestChange insisting =
        TestChange.edit(report, Html.field(second.page(), "_revision"), "lateDays", "3");
    assertThat(insisting.effects())
        .anyMatch(it -> it.startsWith("Lab 1 · Scan · Item: assigned → deleted"));
  }

  @Test
  void aFormStaysOldAfterAnErrorInIt() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    String oldTab = TestChange.revision(term);
    TestChange.edit(report, oldTab, "title", "Renamed");

    TestChange refused = TestChange.edit(report, oldTab, "lateDays", "many");

    assertThat(refused.status()).isEqualTo(400);
    assertThat(Html.field(refused.page(), "_revision")).isEqualTo(oldTab);
  }

  @Test
  void otherChangesAndSubmissionsDoNotMakeAFormStale() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    String oldTab = TestChange.revision(term);
    term.assign(COFFEE);
    term.setFreeLateDays("2");
    report.answer(term, "Because.");
    report.mark(term, "adjustment", "8");
    term.waitMinutes(1);

    assertThat(TestChange.edit(report, oldTab, "title", "Renamed").status()).isEqualTo(303);
  }

  @Test
  void theFormsOfOtherSettingsBecomeStaleToo() {
    String lab = term.assign(COFFEE);
    term.moveToSection("A");
    String member = "/members/" + term.course().member().id();
    String id = term.course().member().id().toString();
    String oldTab = TestChange.revision(term);
    Map<String, Function<Integer, List<String>>> forms =
        Map.of(
            "/settings",
            n -> List.of("title", "T" + n, "timeZone", "Asia/Shanghai"),
            "/categories",
            n -> List.of("name1", "Labs", "weight1", "" + n, "save", "yes"),
            "/assignments/" + lab + "/sections",
            n -> List.of("section", "A", "due", term.in(100 + n)),
            "/assignments/" + lab + "/extensions",
            n -> List.of("member", id, "due", term.in(200 + n)),
            member + "/overrides/" + lab,
            n -> List.of("percent", "" + n, "reason", "Oral"),
            member + "/late-days",
            n -> List.of("extraDays", "" + n),
            member + "/accommodation",
            n -> List.of("timeFactor", "" + n));

    forms.forEach((path, form) -> {
      term.save(path, form.apply(2).toArray(String[]::new));
      TestChange second =
          TestChange.sendFrom(oldTab, term, path, form.apply(3).toArray(String[]::new));
      assertThat(second.status()).as(path).isEqualTo(409);
      assertThat(second.page()).as(path).has(mainText("after you had opened the page"));
    });
  }

  @Test
  void aMarkThatTheInstructorHasNotSeenIsNotReleased() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    TestTerm max = term.withNewLearner("Max");
    report.answer(term, "Because.");
    report.answer(max, "Why not?");
    report.mark(term, "adjustment", "8");
    String list = Html.field(term.teacher().body(report.path()), "_revision");
    report.mark(max, "adjustment", "2");
    String release = "/items/" + report.item() + "/release";

    TestChange refused = TestChange.sendFrom(list, term, release, "action", "release");

    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.page()).has(mainText("Release marks (2)"));
    assertThat(report.grade(term).awaitsMark()).isTrue();
    TestChange again =
        TestChange.sendFrom(
            Html.field(refused.page(), "_revision"), term, release, "action", "release");
    assertThat(again.effects())
        .contains("Lab 1 · Report · Mark: 2 / 10 (not released) → 2 / 10 Max");
    again.confirm();
    assertThat(max.grade(report.assignment())).isEqualTo(20);
  }
}
