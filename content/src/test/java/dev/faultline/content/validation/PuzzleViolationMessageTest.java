package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Puzzle;
import dev.faultline.grader.Judge;
import dev.faultline.grader.PuzzleAttempt;
import dev.faultline.grader.VerdictMessageRenderer;
import dev.faultline.grader.process.InteractiveRunner;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.manual.ManualActionSearch;
import dev.faultline.sim.manual.ManualActionText;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The violation message of a solved puzzle claims only what happened in that run.
@Tag("slow")
class PuzzleViolationMessageTest {

  @Test
  void replyToAnotherCallIsNotCalledInvented() throws Exception {
    assertThat(message("hello-fault/in-order", "4 hold.3", "5 ask.1 2 mocha"))
        .startsWith("Wrong reply:")
        .endsWith("“mocha #1”, which was made for its request 2.");
  }

  @Test
  void changeAppliedTwiceAndUndoneOnceIsNotBlamedOnUndo() throws Exception {
    assertThat(
            message(
                "wal-aries/once-more", "1 ask.0 T8 p1 -5", "9 crash-after-sync.0", "14 restart.0"))
        .endsWith("The difference matches a change of T8, which did not commit.");
  }

  @Test
  void newPageFromAnInvalidatedFetchIsNotCalledPurged() throws Exception {
    assertThat(message("cdn/after-the-purge", "8 delay.7", "11 ask.1 GET /news"))
        .startsWith("Invalidated response reused:")
        .contains("“v2”");
  }

  private static String message(String id, String... actions) throws Exception {
    Puzzle puzzle = ShippedContent.catalogue().puzzle(id).orElseThrow();
    Engine engine = Engines.named(puzzle.strategy().spec().engine());
    var goal =
        new ManualActionSearch.Goal(
            engine.preset(puzzle.preset()).orElseThrow(),
            puzzle.allowedActions(),
            puzzle.property());
    var opened = (Judge.OpenResult.Opened) Judges.shared().open(puzzle.strategy().submission());
    try (InteractiveRunner runner = opened.runner()) {
      PuzzleAttempt attempt = new PuzzleAttempt(runner, engine, goal);
      PuzzleAttempt.Result result =
          attempt.attempt(
              Stream.of(actions).map(ManualActionText::read).toList(), /* maxEvents= */ 600);
      assertThat(attempt.isSolvedBy(result)).isTrue();
      return VerdictMessageRenderer.of(engine.name(), Locale.ENGLISH)
          .render(((RunOutcome.Broken) result.outcome()).says());
    }
  }
}
