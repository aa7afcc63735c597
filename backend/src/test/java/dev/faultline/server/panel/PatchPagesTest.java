package dev.faultline.server.panel;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Language;
import dev.faultline.content.model.Puzzle;
import dev.faultline.content.model.PuzzlePatch;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.CachingGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.replay.ShareLinkToken;
import dev.faultline.tidy.Shipped;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// "Now fix it": choosing a patch for a solved puzzle.
@Tag("integration")
class PatchPagesTest {

  private static final Puzzle PUZZLE = Shipped.catalogue().puzzle("paxos/last-line").orElseThrow();
  private static final String SOLVED = panel(PUZZLE, PUZZLE.shortestSolution());
  private static final String FIX = SOLVED + "/fix";

  private final Browser browser = SharedServers.real().browser();

  @Test
  void patchesAreOfferedOnlyForASolution() {
    String unsolved = panel(PUZZLE, PUZZLE.shortestSolution().subList(0, 1));

    assertThat(browser.body(unsolved)).doesNotContain("Now fix it");
    assertThat(browser.get(unsolved + "/fix").getStatus().value()).isEqualTo(422);
    assertThat(browser.body(SOLVED))
        .contains("href=\"" + FIX + "\"")
        .containsPattern("<details class=\"puzzle-fix\" id=\"puzzle-fix\">");
  }

  @Test
  void choiceGivesNothingAway() {
    String page = browser.body(FIX);

    for (PuzzlePatch patch : PUZZLE.patches()) {
      assertThat(page)
          .has(mainText(patch.title().in(Language.EN)))
          .contains(FIX + "/" + patch.id())
          .doesNotContain(patch.explanationHtml().in(Language.EN));
    }
    assertThat(page).doesNotContain(PUZZLE.explanationHtml().in(Language.EN));
  }

  @Test
  void rightPatchSurvivesTheAttackAndTheHiddenFaults() {
    assertThat(browser.body(url(true)))
        .has(mainText("The patch stops it.", "survives all of them"))
        .contains("data-verdict=\"fixed\"")
        .has(mainText("Next puzzle"))
        .contains(patch(true).explanationHtml().in(Language.EN))
        .doesNotContain("fix-run");
  }

  @Test
  void wrongPatchIsShownWithTheRunThatBeatsIt() {
    assertThat(browser.body(url(false)))
        .has(mainText("One of them breaks the patched code."))
        .contains("data-verdict=\"beaten\"")
        .has(mainText("The failing run"))
        .contains(patch(false).explanationHtml().in(Language.EN), "<svg")
        .doesNotContain(PUZZLE.explanationHtml().in(Language.EN));
  }

  @Test
  void patchIsGradedBeforeItIsChosenAndNotAgain() {
    CachingGrader grader =
        SharedServers.real().context().getBean("cachingGrader", CachingGrader.class);
    Puzzle untried = Shipped.catalogue().puzzle("paxos/own-words").orElseThrow();
    PuzzlePatch right =
        untried.patches().stream().filter(PuzzlePatch::isRight).findFirst().orElseThrow();
    String fix = panel(untried, untried.shortestSolution()) + "/fix";

    browser.body(fix);
    TestServer.await(() -> grader.examples().contains(right.submission()));
    int graded = Collections.frequency(grader.examples(), right.submission());

    assertThat(browser.body(fix + "/" + right.id())).contains("data-verdict=\"fixed\"");
    assertThat(Collections.frequency(grader.examples(), right.submission())).isEqualTo(graded);
  }

  @Test
  void editedPatchIsGone() {
    assertThat(browser.get(FIX + "/00000000").getStatus().value()).isEqualTo(410);
  }

  @ParameterizedTest
  @CsvSource({"PUZZLE:paxos/last-line, assessed", "EXERCISE:paxos/acceptor, withholds"})
  void patchesAreWithheldWhileASolutionIsClosed(String item, String rule) {
    TestTerm term = TestTerm.create(SharedServers.real());
    term.assign(item, rule, "true");

    assertThat(term.learner().body(SOLVED)).contains("hand-in").doesNotContain("Now fix it");
    assertThat(term.learner().get(FIX).getStatus().value()).isEqualTo(403);
    assertThat(term.learner().get(url(true)).getStatus().value()).isEqualTo(403);
    assertThat(term.teacher().get(FIX).getStatus().value()).isEqualTo(200);
  }

  private static PuzzlePatch patch(boolean isRight) {
    return PUZZLE.patches().stream()
        .filter(it -> it.isRight() == isRight)
        .findFirst()
        .orElseThrow();
  }

  private static String url(boolean isRight) {
    return FIX + "/" + patch(isRight).id();
  }

  private static String panel(Puzzle puzzle, List<ManualAction> actions) {
    return "/en/explore/"
        + new ShareLinkToken.Panel(
                puzzle.strategy().spec().engine(),
                1,
                new ShareLinkToken.Base.Preset(puzzle.preset()),
                new ShareLinkToken.StrategyRef.Author(puzzle.id(), puzzle.strategy().fingerprint()),
                actions)
            .encode();
  }
}
