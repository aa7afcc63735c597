package dev.faultline.content.validation;

import static dev.faultline.content.ShippedContent.catalogue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.AuthorDemoStrategy;
import dev.faultline.content.model.Puzzle;
import dev.faultline.content.model.WrongStrategy;
import dev.faultline.grader.SourceFile;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.ManualActionKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Puzzle validation, on the shipped puzzles and on invalid variants of them.
@Tag("slow")
class PuzzleValidatorTest {

  @Test
  void courseHasPuzzles() {
    assertThat(catalogue().puzzles()).hasSizeGreaterThanOrEqualTo(8);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("puzzles")
  @Tag("integration")
  void recordedSolutionSolvesThePuzzle(Puzzle puzzle) throws InterruptedException {
    assertThat(PuzzleValidator.validate(puzzle, Judges.shared(), /* findShorter= */ false))
        .as(puzzle.id())
        .isEmpty();
  }

  @Test
  void reportsShorterSolutionWithPowerCut() throws InterruptedException {
    Puzzle puzzle =
        catalogue().puzzles().stream()
            .filter(each -> each.id().equals("wal-aries/once-more"))
            .findFirst()
            .orElseThrow();

    assertThat(
            problems(
                with(puzzle, puzzle.shortestSolution(), ManualActionKind.all(), puzzle.property())))
        .contains("2 are enough", "power-cut.0");
  }

  @Test
  void reportsSolutionWithoutViolation() throws InterruptedException {
    assertThat(
            problems(
                with(
                    List.of(new ManualAction.Drop(7, 7)), ManualActionKind.all(), "executed-once")))
        .contains("does not break 'executed-once'");
  }

  @Test
  void reportsSolutionViolatingOtherProperty() throws InterruptedException {
    assertThat(
            problems(with(puzzle().shortestSolution(), ManualActionKind.all(), "completed-once")))
        .contains("does not break 'completed-once'");
  }

  @Test
  void reportsInapplicableAction() throws InterruptedException {
    List<ManualAction> solution = List.of(new ManualAction.Drop(7, 5));

    assertThat(problems(with(solution, ManualActionKind.all(), "executed-once")))
        .contains("'7 drop.5' of 'shortest' cannot be done");
  }

  @Test
  void reportsForbiddenAction() throws InterruptedException {
    assertThat(
            problems(
                with(
                    puzzle().shortestSolution(),
                    EnumSet.of(ManualActionKind.HOLD),
                    "executed-once")))
        .contains("which 'tools' does not allow");
  }

  @Test
  void reportsEmptySolution() throws InterruptedException {
    assertThat(problems(with(List.of(), ManualActionKind.all(), "executed-once")))
        .contains("'shortest' is empty")
        .contains("./faultline seek");
  }

  @Test
  void reportsNonMinimalSolution() throws InterruptedException {
    Puzzle puzzle = catalogue().puzzle("paxos/own-words").orElseThrow();
    assertThat(puzzle.shortestSolution()).hasSize(2);

    // With all tools allowed, one delay is enough.
    assertThat(
            problems(
                with(puzzle, puzzle.shortestSolution(), ManualActionKind.all(), puzzle.property())))
        .contains("'shortest' has 2 actions, and 1 are enough");
  }

  @Test
  void reportsCorrectStrategy() throws InterruptedException {
    SourceFile right = catalogue().exercise("hello-fault/coffee").orElseThrow().reference();

    assertThat(problems(with(right))).contains("does not break");
  }

  @Test
  void reportsViolationWithoutActions() throws InterruptedException {
    SourceFile inventsReply =
        catalogue().exercise("hello-fault/coffee").orElseThrow().wrong().stream()
            .map(WrongStrategy::source)
            .filter(source -> source.name().equals("InventsAReply.java"))
            .findFirst()
            .orElseThrow();

    assertThat(problems(with(inventsReply))).contains("is violated without any action");
  }

  @Test
  void reportsCompileError() throws InterruptedException {
    assertThat(problems(with(new SourceFile("Flawed.java", "class MyCall {"))))
        .contains("is refused in line 1");
  }

  /// The search that proves a review correct is long, so a brief sweep has only the first of those.
  static Stream<Named<Puzzle>> puzzles() {
    Puzzle sample =
        catalogue().puzzles().stream().filter(Puzzle::isCorrectChange).findFirst().orElseThrow();
    return ShippedContent.selectedPuzzles()
        .filter(it ->
            !ShippedContent.IS_BRIEF
                || !it.getPayload().isCorrectChange()
                || it.getPayload().equals(sample));
  }

  private static Puzzle puzzle() {
    return catalogue().puzzle("hello-fault/told-twice").orElseThrow();
  }

  private static String problems(Puzzle puzzle) throws InterruptedException {
    return String.join("\n", PuzzleValidator.validate(puzzle, Judges.shared()));
  }

  private static Puzzle with(SourceFile source) {
    Puzzle puzzle = puzzle();
    return new Puzzle(
        puzzle.lessonId(),
        puzzle.title(),
        puzzle.difficulty(),
        puzzle.taskHtml(),
        puzzle.hints(),
        puzzle.explanationHtml(),
        puzzle.preset(),
        puzzle.allowedActions(),
        puzzle.property(),
        new AuthorDemoStrategy(puzzle.strategy().spec(), source),
        puzzle.shortestSolution(),
        List.of(),
        puzzle.review());
  }

  private static Puzzle with(
      List<ManualAction> shortest, Set<ManualActionKind> tools, String property) {
    return with(puzzle(), shortest, tools, property);
  }

  private static Puzzle with(
      Puzzle puzzle, List<ManualAction> shortest, Set<ManualActionKind> tools, String property) {
    return new Puzzle(
        puzzle.lessonId(),
        puzzle.title(),
        puzzle.difficulty(),
        puzzle.taskHtml(),
        puzzle.hints(),
        puzzle.explanationHtml(),
        puzzle.preset(),
        tools,
        property,
        puzzle.strategy(),
        shortest,
        List.of(),
        puzzle.review());
  }
}
