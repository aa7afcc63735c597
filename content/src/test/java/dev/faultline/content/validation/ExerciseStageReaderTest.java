package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentException;
import dev.faultline.content.ContentFolder;
import dev.faultline.content.ContentFolders;
import dev.faultline.content.ExerciseLoader;
import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.ExerciseStageText;
import dev.faultline.content.model.Language;
import dev.faultline.grader.SourceFile;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Property;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Stages with their own rules, hints and worked solutions.
@Tag("integration")
class ExerciseStageReaderTest {

  /// The shop checks these on its provided services; they are not rules for the orchestrator.
  private static final List<String> LEDGER_INVARIANTS =
      List.of("conserved", "one-effect", "no-late-freeze", "all-or-nothing", "thawed");

  @TempDir private Path directory;
  private ContentFolder folder;

  @BeforeEach
  void writeStagedExercise() {
    folder = new ContentFolder(directory);
    folder.write(ContentFolder.LESSON + "game/solutions/Stage1.java", ContentFolder.JAVA);
    folder.replace(
        ContentFolder.EXERCISE,
        "  - title: { zh: 开始, en: Begin }\n",
        """
          - title: { zh: 开始, en: Q & A }
            task: { zh: 没有故障。, en: Nothing fails. }
            rules:
              - { property: keeps, zh: 保存它。, en: Keep `it`. }
            hints:
              - { zh: 用字段。, en: Use a field. }
            solution: Stage1
        """);
  }

  @Test
  void markdownTaskOmitsPrivateCommentsAndLinksIntoTheSite() throws ContentException {
    folder.replace(
        ContentFolder.EXERCISE,
        "Nothing fails.",
        "\"See%%secret%% [this](lesson:first), [that](https://example.org) and `a[0](%%)`.\\n\\n[//]: # (secret)\"");
    folder.replace(
        ContentFolder.EXERCISE, "Keep `it`.", "\"Keep<!-- secret --> `it`.\\n\\nAlways.\"");

    assertThat(exercise().fullTaskMarkdown().withSteps().en())
        .isEqualTo(
            """
            Write `MyPlayer`.

            ### 1. Q & A

            See this, [that](https://example.org) and `a[0](%%)`.

            New rules:

            - Keep `it`.

              Always.\
            """);
  }

  @Test
  void fullTaskListsTheRulesUnderTheirStage() throws ContentException {
    Exercise exercise = exercise();

    assertThat(exercise.fullTaskHtml(Language.EN))
        .isEqualTo(
            """
            <p>Write <code>MyPlayer</code>.</p>
            <p><strong>1. Q &amp; A</strong></p>
            <p>Nothing fails.</p>
            <p>New rules:</p>
            <ul>
            <li><p>Keep <code>it</code>.</p></li>
            </ul>
            """);
    assertThat(exercise.stages().getFirst().hints())
        .extracting(it -> it.html().zh())
        .containsExactly("<p>用字段。</p>\n");
  }

  @Test
  void limitsAndRulesThatAreMetAreFoldedBelowTheNewRules() throws ContentException {
    folder.replace(
        ContentFolder.EXERCISE,
        "    rules:\n",
        """
            limits: { zh: 九个键。, en: Nine keys. }
            rules:
              - { property: keeps, met: true, zh: 响应。, en: Reply., limits: { zh: 一秒。, en: In 1 s. } }
        """);
    Exercise exercise = exercise();
    ExerciseStageText stage = exercise.stages().getFirst();

    assertThat(stage.taskHtml(Language.EN))
        .containsSubsequence(
            "Nothing fails.",
            "Keep <code>",
            "<details class=\"exact-limits\"><summary>Exact limits",
            "In 1 s.",
            "Nine keys.",
            "Already met",
            "Reply.",
            "</details>");
    assertThat(exercise.fullTaskMarkdown().withSteps().zh())
        .containsSubsequence("没有故障。", "- 保存它。", "#### 评测细则", "一秒。", "九个键。", "已经做到的", "- 响应。");
    assertThat(stage.rules().getFirst().htmlWithLimits(Language.EN))
        .containsSubsequence("Reply.", " open>", "In 1 s.")
        .doesNotContain("Nine keys.");
    assertThat(stage.rules().getLast().htmlWithLimits(Language.EN)).doesNotContain("<details");
  }

  @Test
  void goalAndFoldedStepsStandAboveTheRules() throws ContentException {
    String version = exercise().spec().version();
    folder.replace(
        ContentFolder.EXERCISE,
        "    rules:\n",
        """
            goal: { zh: 不丢失。, en: Nothing is lost. }
            guide: { zh: 先写盘。, en: Write first. }
            rules:
        """);
    folder.replace(ContentFolder.EXERCISE, "en: Storm }\n", "en: Storm }\n    testsOnly: true\n");
    Exercise exercise = exercise();

    assertThat(exercise.stages().getFirst().taskHtml(Language.EN))
        .containsSubsequence(
            "Nothing fails.",
            "<strong>Goal.</strong> Nothing is lost.</p>",
            "<details class=\"guide\"><summary>The steps",
            "Write first.",
            "</details>",
            "Keep <code>");
    assertThat(exercise.fullTaskMarkdown().withSteps().zh())
        .containsSubsequence("没有故障。", "**目标：** 不丢失。", "- 保存它。", "#### 具体步骤", "先写盘。");
    assertThat(exercise.fullTaskMarkdown().withoutSteps().zh())
        .contains("不丢失。")
        .doesNotContain("步骤", "先写盘。");
    assertThat(exercise.stages().getLast().heading(Language.EN)).isEqualTo("Further tests: Storm");
    assertThat(exercise.stages()).map(ExerciseStageText::isTestsOnly).containsExactly(false, true);
    assertThat(exercise.spec().version()).isEqualTo(version);
  }

  @Test
  void hintForATerminalOmitsPrivateCommentsAndLinksIntoTheSite() {
    folder.replace(
        ContentFolder.EXERCISE,
        "Use a field.",
        "'See%%secret%% [this](lesson:first).', when: { faults: loss }");

    Exercise exercise =
        ExerciseLoader.withoutProse(ContentFolders.only(directory), "first/game").orElseThrow();

    assertThat(exercise.stages().getFirst().hints().getFirst().markdown().en())
        .isEqualTo("See this.");
  }

  @Test
  void rulesAndSolutionsDoNotChangeTheVersion(@TempDir Path other) throws ContentException {
    Exercise plain = new ContentFolder(other).load().exercise("first/game").orElseThrow();

    assertThat(exercise().spec()).isEqualTo(plain.spec());
  }

  @Test
  void solutionMustPassTheStagesUpToItsOwn() throws ContentException {
    Exercise exercise = exercise();

    assertThat(exercise.solutions().values()).containsExactly(exercise.spec().upTo(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Stage1", "Reference"})
  void solutionThatCoversALaterStagesRulesLoadsWithAWarning(String name) throws ContentException {
    folder.replace(ContentFolder.EXERCISE, "solution: Stage1", "solution: " + name);
    folder.replace(ContentFolder.EXERCISE, "en: Storm }", "en: Storm }\n    solution: Stage1");
    assertThat(folder.load().warnings()).isEmpty();

    folder.replace(
        ContentFolder.EXERCISE,
        "en: Storm }",
        "en: Storm }\n    rules: [{ property: keeps, zh: 保存。, en: Keep it. }]");

    assertThat(folder.load().warnings())
        .singleElement()
        .asString()
        .contains("stage 1, " + name + ".java, gives away stage 2");
  }

  @Test
  void authorCanTurnSolutionsOff() throws ContentException {
    folder.replace(ContentFolder.EXERCISE, "reveal: trace", "reveal: trace\nsolutions: false");

    assertThat(exercise().stages()).allSatisfy(stage -> assertThat(stage.solution()).isEmpty());
    assertThat(exercise().showsReference()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "property: keeps,  | property: holds,     | the role 'player' has no property 'holds'",
        "property: keeps,  | ~~                   | the key 'property' is missing",
        "zh: 保存它。      | message: x, zh: 存   | has no message 'x'",
        "zh: 用字段。 | when: {}, zh: 用 | 'when' has no condition",
        "zh: 用字段。 | when: { property: holds }, zh: 用 | has no property 'holds'",
        "zh: 用字段。 | when: { family: rough }, zh: 用 | this stage has no family 'rough'",
        "zh: 用字段。 | when: { faults: [fire] }, zh: 用 | there is no fault 'fire'",
        "zh: 用字段。 | when: { faults: [] }, zh: 用 | 'faults' names nothing",
        "zh: 用字段。 | when: { faults: loss, without: loss }, zh: 用 | fits no failure",
        "zh: 想想 | when: { faults: loss }, zh: 想 | only the hints of a stage",
        "id: calm | faults: loss, id: calm | applies only to the fuzzer",
        "zh: 保存它。      | met: maybe, zh: 存   | 'met' is 'maybe'",
        "solution: Stage1  | solution: Stage2     | there is no file",
        "solution: Stage1  | solution: ../Starter | there is no file",
        "reveal: trace     | difficulty: tough    | 'difficulty' is 'tough'",
        "reveal: trace     | solutions: never     | 'solutions' is 'never'",
      })
  void mistakeIsReported(String before, String after, String message) {
    folder.replace(ContentFolder.EXERCISE, before, after);

    assertThat(folder.problems())
        .anySatisfy(problem -> assertThat(problem.message(Language.EN)).contains(message));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hello-fault/coffee",
        "isolation-locks/locks",
        "isolation-locks/flash-sale",
        "cache-aside/fresh-prices",
        "saga/orchestrator",
        "multi-paxos-raft/replica"
      })
  void shippedRulesStateEveryGradedProperty(String id) {
    Exercise exercise = shipped(id);
    List<String> graded =
        Engines.named(exercise.spec().engine()).roles().stream()
            .filter(role -> role.id().equals(exercise.spec().role()))
            .flatMap(role -> role.properties().stream())
            .map(Property::id)
            .filter(property -> !LEDGER_INVARIANTS.contains(property))
            .toList();

    assertThat(exercise.stages().stream().flatMap(stage -> stage.rules().stream()))
        .extracting(ExerciseStageText.Rule::property)
        .containsAll(graded);
  }

  @Test
  void validationRejectsASolutionThatFailsItsStage() throws Exception {
    Exercise coffee = shipped("hello-fault/coffee");
    ExerciseStageText first = coffee.stages().getFirst();
    List<SourceFile> unsolved = List.of(new SourceFile("Stage1.java", coffee.starter()));
    ExerciseStageText stage =
        new ExerciseStageText(
            first.title(),
            first.families(),
            first.introductionHtml(),
            first.goalHtml(),
            first.guideHtml(),
            false,
            List.of(),
            first.limitsHtml(),
            List.of(),
            unsolved);
    Exercise broken =
        new Exercise(
            coffee.id(),
            coffee.lessonId(),
            coffee.title(),
            coffee.difficulty(),
            coffee.taskHtml(),
            coffee.fullTaskMarkdown(),
            coffee.spec().upTo(1),
            List.of(stage),
            List.of(),
            coffee.starter(),
            coffee.comments(),
            coffee.reference(),
            List.of(),
            List.of(),
            Map.of(),
            true,
            Optional.empty());

    ExerciseValidationReport report =
        new ExerciseValidator(1).check(broken, Judges.shared(), ExerciseValidator.fixedSecrets(1));

    assertThat(report.rows())
        .filteredOn(row -> !row.ok())
        .singleElement()
        .satisfies(row ->
            assertThat(row.message()).contains("failed on answered", "solutions/Stage1.java"));
  }

  private Exercise exercise() throws ContentException {
    return folder.load().exercise("first/game").orElseThrow();
  }

  private static Exercise shipped(String id) {
    return ExerciseLoader.withoutProse(ContentFolders.only(ShippedContent.FOLDER), id)
        .orElseThrow();
  }
}
