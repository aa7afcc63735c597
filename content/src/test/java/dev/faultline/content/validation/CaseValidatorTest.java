package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.casestudy.CaseReport;
import dev.faultline.content.casestudy.CaseReportText;
import dev.faultline.content.casestudy.CaseValidator;
import dev.faultline.content.model.CaseIncident;
import dev.faultline.content.model.CaseStudy;
import dev.faultline.content.model.Language;
import dev.faultline.engine.traffic.shop.ShopAction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each proof of [CaseValidator] has a case here that breaks it.
@Tag("integration")
class CaseValidatorTest {

  private static final CaseFile DESIGN_ONLY =
      new CaseFile(CaseFile.SMALL.text().replaceAll("incident:\n(  .*\n)+", ""));

  /// One purchase fits: a timeout, which loses reviews, or more threads, which only delay pages.
  private static final CaseFile TWO_WAYS =
      DESIGN_ONLY
          .with("hang reviews at 15s", "slow reviews 20x at 5s")
          .with("page-rate: 10", "page-rate: 60")
          .with(", servers: 1 }", " }")
          .with("serve-stale: { off: 0, on: 5 }", "servers: { 1: 0, 3: 2 }")
          .with("300ms: 1, 10ms: 2", "100ms: 2, 10ms: 3")
          .with("pages: 95%, full-pages: 33%", "pages: 85%, full-pages: 10%")
          .with("timeout: 300ms }", "timeout: 100ms }\nalternative: { servers: 3 }")
          .with("\nteaches: [reviews-timeout]", "\nteaches: [page-limit]")
          .with("budget: 2", "  page-limit: { 1: 0, none: 0 }\nbudget: 2")
          .with("reference: { ", "reference: { page-limit: none, ")
          .with("alternative: { ", "alternative: { page-limit: none, ");

  @TempDir private Path root;

  @Test
  void validCaseIsReportedWithItsMeasurements() throws InterruptedException {
    CaseReport report = CaseFile.validate(CaseFile.SMALL.read(root), true, 2);

    assertThat(report.problems()).isEmpty();
    assertThat(report.causes()).map(CaseIncident.Suspect::text).containsExactly("hang reviews");
    assertThat(report.workingActions()).map(ShopAction::text).containsExactly("restart reviews");
    assertThat(String.join("\n", CaseReportText.lines(report, Language.EN)))
        .contains("designs: 6; within the budget: 3; passing: 1")
        .containsPattern("reviews-timeout 10ms → outage: full-pages [0-9.]+% \\(missed\\)")
        .contains("serve-stale on → it costs 6, and the budget is 2")
        .containsPattern("hang reviews → .*\\(a cause\\)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          full-pages: 33%   | full-pages: 90%                | 12 case.unsolvable
          timeout: 300ms }  | timeout: 10ms }                | 12 case.reference.other
          full-pages: 33%   | full-pages: 45%                | 12 case.reference.lucky
          budget: 2         | budget: 0                      | 12 case.unsolvable
          hang reviews at   | flush at                       | 10 case.start-passes
          [reviews-timeout] | [reviews-timeout, serve-stale] | 13 case.untaught
          10ms: 2           | 400ms: 2                       | 9 case.too-easy
          10ms: 2           | 400ms: 3                       | 5 case.expensive.meets
          10ms: 2           | 400ms: 0                       | 12 case.cheaper
          on: 5             | on: 0                          | 7 case.idle-menu
          """)
  void flawedDesignStepIsFound(String target, String replacement, String problem)
      throws InterruptedException {
    assertThat(problems(DESIGN_ONLY.with(target, replacement), true)).contains(problem);
  }

  @Test
  void drawbacksOfTheReferenceAndTheAlternativeAreReported() throws InterruptedException {
    CaseReport report = CaseFile.validate(TWO_WAYS.read(root), true, 2);

    assertThat(report.problems()).isEmpty();
    assertThat(String.join("\n", CaseReportText.lines(report, Language.EN)))
        .containsPattern("reference is worse .*\n  outage: full-pages [0-9.]+%, against ")
        .containsPattern("alternative is worse .*\n(  .*\n)*  outage: page-time \\d+ms, against ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          servers: 3 } | servers: 1 }             | 14 case.alternative
          servers: 3 } | reviews-timeout: 100ms } | 14 case.no-drawback
          budget: 2    | budget: 5                | 9 case.budget.idle
          budget: 2    | budget: 4                | 9 case.budget.everything
          """)
  void caseThatForcesNoChoiceIsFound(String target, String replacement, String problem)
      throws InterruptedException {
    assertThat(problems(TWO_WAYS.with(target, replacement), true)).contains(problem);
  }

  @Test
  void switchingEverythingOnMustNotWin() throws InterruptedException {
    CaseFile file = DESIGN_ONLY.with(", 10ms: 2", "").with("budget: 2", "budget: 6");

    assertThat(problems(file, false)).containsExactly("5 case.expensive.passes");
  }

  @Test
  void startingDesignMayFailByItsCostAlone() throws InterruptedException {
    CaseFile file =
        DESIGN_ONLY.with("none: 0, 300ms", "400ms: 3, 300ms").with("10ms: 2", "10ms: 4");

    assertThat(problems(file, true)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alert: 20s          | alert: 10s                 | 17 case.no-symptom
          reviews at 15s      | reviews at 15s for 5s      | 15 case.heals
          [hang reviews, rush | [hang payment, rush        | 18 case.no-cause
          [restart reviews    | [restart payment           | 19 case.no-action-works
          """)
  void flawedIncidentIsFoundByTheFastCheck(String target, String replacement, String problem)
      throws InterruptedException {
    assertThat(problems(CaseFile.SMALL.with(target, replacement), false)).contains(problem);
  }

  @Test
  void someActionMustFail() throws InterruptedException {
    CaseFile file =
        CaseFile.SMALL
            .with("hang reviews at", "slow reviews 50x at")
            .with("restart reviews, restart cache", "reviews-timeout 100ms, reviews-timeout 300ms");

    assertThat(problems(file, false)).contains("19 case.no-action-fails");
  }

  @Test
  void causeOrActionThatDependsOnTheDayIsFound() throws InterruptedException {
    // Without the hang, half of the calls to reviews still fail: just what the rule allows.
    CaseFile file =
        CaseFile.SMALL
            .with("faults: [", "faults: [errors reviews 50% at 1s, ")
            .with("symptom: { pages: 90% }", "symptom: { full-pages: 50% }");

    assertThat(problems(file, true)).contains("18 case.cause.unstable", "19 case.action.unstable");
  }

  @Test
  void searchEndsOnceFarTooManyDesignsPass() throws InterruptedException {
    String menus =
        "  %s: { 1: 0, 2: 0, 3: 0, 4: 0, 5: 0 }\n"
            .repeat(3)
            .formatted("copies", "dead-letters", "payment-retries");
    CaseFile file =
        DESIGN_ONLY
            .with("budget:", menus + "budget:")
            .with("page-rate: 10", "page-rate: none")
            .with(", full-pages: 33%", "")
            .with("pages: 95%", "oversold: 0");

    CaseReport report = CaseFile.validate(file.read(root), true, 2);

    assertThat(report.designs().passing().designs()).hasSize(64);
    assertThat(report.problems()).anyMatch(it -> it.text(Language.EN).contains("64+ of the 750"));
  }

  @Test
  void progressReachesItsTotalAndThreadsDoNotChangeTheReport() throws InterruptedException {
    CaseStudy study = DESIGN_ONLY.with("on: 5", "on: 0").read(root);
    List<Integer> left = new ArrayList<>();

    CaseReport report =
        CaseValidator.validate(
            study,
            "exercise.yaml",
            new CaseValidator.Options(true, 1, (done, total) -> left.add(total - done)));

    assertThat(left).doesNotHaveDuplicates().endsWith(0);
    assertThat(CaseFile.validate(study, true, 4)).isEqualTo(report);
  }

  private List<String> problems(CaseFile file, boolean isComplete) throws InterruptedException {
    return CaseFile.validate(file.read(root), isComplete, 2).problems().stream()
        .map(it -> it.line() + " " + it.error().key())
        .toList();
  }
}
