package dev.faultline.learning.patch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.AuthorDemoStrategy;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Puzzle;
import dev.faultline.content.model.PuzzlePatch;
import dev.faultline.grader.GradingProgressListener;
import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.Judge;
import dev.faultline.grader.JudgeOptions;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.testing.Shard;
import dev.faultline.tidy.Shipped;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Validates the shipped patches as `check` does, and invalid variants of one puzzle's.
@Tag("integration")
class PatchValidatorTest {

  private static final String SAMPLE = "paxos/last-line";

  private static Judge judge;

  private final Puzzle puzzle = Shipped.catalogue().puzzle(SAMPLE).orElseThrow();

  @BeforeAll
  static void startJudge() {
    judge = Judge.start(JudgeOptions.oneAtATime());
  }

  @AfterAll
  static void stopJudge() {
    judge.close();
  }

  static Stream<String> puzzlesOfThisShard() {
    List<String> ids = Boolean.getBoolean("faultline.full") ? withPatches() : List.of(SAMPLE);
    return Shard.CURRENT.select(ids).stream();
  }

  private static List<String> withPatches() {
    return Shipped.catalogue().puzzles().stream()
        .filter(it -> !it.patches().isEmpty())
        .map(Puzzle::id)
        .toList();
  }

  @Test
  void fortyPuzzlesHavePatches() {
    assertThat(withPatches()).hasSizeGreaterThanOrEqualTo(40);
  }

  @ParameterizedTest
  @MethodSource("puzzlesOfThisShard")
  void shippedPatchesAreValid(String id) throws InterruptedException {
    assertThat(problems(Shipped.catalogue().puzzle(id).orElseThrow())).isEmpty();
  }

  @Test
  void reportsEachMislabelledOrBrokenPatch() throws InterruptedException {
    SourceFile broken = new SourceFile("Flawed.java", "class MyAcceptor {");
    List<PuzzlePatch> patches =
        List.of(
            patch(shipped(true), false),
            patch(shipped(false), true),
            patch(puzzle.strategy(), true),
            patch(new AuthorDemoStrategy(puzzle.strategy().spec(), broken), false));

    assertThat(problems(with(patches)))
        .satisfiesExactly(
            it -> assertThat(it).contains("not marked as right, but passes every scenario"),
            it -> assertThat(it).contains("marked as right, but fails in 'paxos/"),
            it -> assertThat(it).contains("the actions of 'shortest' still break it"),
            it -> assertThat(it).contains("the patched strategy is refused"));
  }

  @Test
  void failureOfTheGraderIsNeverAPass() throws InterruptedException {
    PatchValidator validator =
        new PatchValidator(_ -> new Judge.OpenResult.Failed(), PatchValidatorTest::grade);

    assertThat(validator.validate(puzzle, "exercise.yaml"))
        .hasSameSizeAs(puzzle.patches())
        .allSatisfy(it -> assertThat(it.message(Language.EN)).contains("could not be tried"));
  }

  private List<String> problems(Puzzle checked) throws InterruptedException {
    return new PatchValidator(judge::open, PatchValidatorTest::grade)
        .validate(checked, "exercise.yaml").stream().map(it -> it.message(Language.EN)).toList();
  }

  private static Verdict grade(Submission submission) {
    return judge.grade(submission, GradingSecret.PUBLIC, GradingProgressListener.NONE);
  }

  private AuthorDemoStrategy shipped(boolean isRight) {
    return puzzle.patches().stream()
        .filter(it -> it.isRight() == isRight)
        .findFirst()
        .orElseThrow()
        .strategy();
  }

  private PuzzlePatch patch(AuthorDemoStrategy strategy, boolean isRight) {
    PuzzlePatch any = puzzle.patches().getFirst();
    return new PuzzlePatch(
        any.title(),
        any.diff(),
        isRight,
        any.explanationHtml(),
        strategy,
        any.exercise(),
        any.line());
  }

  private Puzzle with(List<PuzzlePatch> patches) {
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
        puzzle.strategy(),
        puzzle.shortestSolution(),
        patches,
        puzzle.review());
  }
}
