package dev.faultline.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.LessonBlock;
import dev.faultline.content.model.LessonText;
import dev.faultline.content.model.Quiz;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The directives `:::quiz` and `:::answer`.
class QuizParserTest {

  private static final String EXERCISE = "\n:::exercise game\n";
  private static final String CHOICE =
      """
      :::quiz pick
      Which one?

      - [ ] A
        > Not A.
      - [x] B
        > It is B.
      :::
      """;
  private static final String RUN =
      """
      :::trace lost "A reply is lost."
      run: engine=remote preset=reply-lost
      until: 15
      expects: 1 × execute
      :::
      """;

  private ContentFolder folder;

  @BeforeEach
  void write(@TempDir Path root) {
    folder = new ContentFolder(root);
  }

  @ParameterizedTest
  @CsvSource({
    "pick, Retry, Abort, true",
    "pick fixed, Retry, Abort, false",
    "pick any, Retry, Abort, true",
    "pick any fixed, Retry, Abort, false",
    "pick fixed any, Retry, Abort, false",
    "pick, Retry, None of the above, false",
    "pick, 重试, 以上都不对, false",
    "pick, A. Retry, B. Abort, false",
    "pick, Retry, Like the first option, false",
    "pick, About 9 s, About 10 s, false"
  })
  void optionsAreShuffledUnlessTheirOrderMatters(
      String header, String first, String second, boolean isShuffled) {
    Quiz quiz =
        quiz(
            CHOICE
                .replace("pick", header)
                .replace("] A", "] " + first)
                .replace("] B", "] " + second));

    assertThat(quiz.isShuffled()).isEqualTo(isShuffled);
    assertThat(quiz.solution()).containsExactly(2);
  }

  @Test
  void numberOfMarkedOptionsDecidesBetweenSingleAndMultipleChoice() {
    Quiz single = quiz(CHOICE);
    Quiz multiple = quiz(CHOICE.replace("[ ]", "[x]"));

    assertThat(single.kind()).isEqualTo(Quiz.Kind.SINGLE);
    assertThat(single.solution()).containsExactly(2);
    assertThat(multiple.kind()).isEqualTo(Quiz.Kind.MULTIPLE);
    assertThat(multiple.solution()).containsExactly(1, 2);
  }

  @Test
  void questionMayHoldCodeAndOptionsMaySpanLines() {
    Quiz quiz =
        quiz(
            """
            :::quiz code
            What is printed?

            ```text
            1. not an option
            ```

            - [x] `a < b`
              and more
              > One,
              > *two*.
            - [ ] B
              > No.
            :::
            """);

    assertThat(quiz.questionHtml()).contains("<pre", "1. not an option");
    assertThat(quiz.options()).hasSize(2);
    assertThat(quiz.options().getFirst().html()).contains("<code>a &lt; b</code>", "and more");
    assertThat(quiz.options().getFirst().explanationHtml()).contains("One,", "<em>two</em>");
  }

  @Test
  void orderingIsNeverShownInItsCorrectOrder() {
    Quiz quiz = quiz(":::quiz steps\nOrder?\n1. 1\n > a\n2. 2\n > b\n3. 3\n > c\n:::\n");

    assertThat(quiz.kind()).isEqualTo(Quiz.Kind.ORDER);
    assertThat(quiz.solution()).containsExactlyInAnyOrder(1, 2, 3).isNotEqualTo(List.of(1, 2, 3));
    IntStream.range(0, 3)
        .forEach(
            i -> assertThat(quiz.options().get(i).html()).isEqualTo("" + quiz.solution().get(i)));
  }

  @Test
  void predictionCanRevealAFlow() {
    String flow =
        """
        :::flow slow "One server is slow."
        run: engine=traffic preset=one-slow-server
        at: 4500
        expects: round-robin count > 1000
        :::
        """;

    LessonText predicted = lesson(CHOICE.replace("pick", "pick predict") + "\n" + flow);

    assertThat(predicted.quizzes().getFirst().run())
        .containsInstanceOf(LessonBlock.FlowSnapshot.class);
    assertThat(predicted.blocks()).noneMatch(LessonBlock.FlowSnapshot.class::isInstance);
  }

  @Test
  void predictionTakesTheNextRunOutOfTheText() {
    LessonText predicted = lesson(CHOICE.replace("pick", "pick predict") + "\n" + RUN);
    LessonText plain = lesson(CHOICE + "\n" + RUN);

    assertThat(predicted.quizzes().getFirst().run()).isPresent();
    assertThat(predicted.blocks()).noneMatch(LessonBlock.Trace.class::isInstance);
    assertThat(predicted.blocksOf(LessonBlock.Trace.class)).hasSize(1);
    assertThat(plain.quizzes().getFirst().run()).isEmpty();
    assertThat(plain.blocks()).anyMatch(LessonBlock.Trace.class::isInstance);
  }

  /// The quiz starts in line 8. In the replacement, `/` stands for a line break.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "pick         | Pick one      | :8: ':::quiz Pick one' cannot be read",
        "pick         | pick predict  | :8: ':::quiz pick predict' is not followed by a run",
        "Which one?   | \"\"            | :8: the quiz 'pick' has no question",
        "[x]          | [ ]           | :8: the quiz 'pick' has no correct option",
        "- [ ] A      | A             | :8: the quiz 'pick' has 1 option(s)",
        "- [x] B      | 2. B          | :13: the quiz 'pick' mixes numbered options",
        "> Not A.     | >             | :11: the option 'A' has no explanation",
        "> Not A.     | > No./Stray   | :13: 'Stray' is neither an option nor an explanation"
      })
  void mistakeIsReportedWithItsLine(String before, String after, String problem) {
    folder.texts(CHOICE.replace(before, after.replace('/', '\n')) + EXERCISE);

    assertThat(problems()).anyMatch(it -> it.contains(problem));
  }

  @Test
  void nameMustBeUniqueInTheLesson() {
    folder.texts(CHOICE + CHOICE + EXERCISE);

    assertThat(problems()).anyMatch(it -> it.contains("'pick' is already used in line 8"));
  }

  @Test
  void bothLanguagesMustHaveTheSameSolution() {
    folder.texts(CHOICE + EXERCISE).replace(ContentFolder.EN, "[ ]", "[x]");

    assertThat(problems())
        .anyMatch(it -> it.contains("is '[x] [x]' in English and '[ ] [x]' in Chinese"));
  }

  @Test
  void quizInOneLanguageOnlyIsAProblem() {
    folder.texts(CHOICE + EXERCISE).replace(ContentFolder.EN, CHOICE, "");

    assertThat(problems()).anyMatch(it -> it.contains("pick"));
  }

  @Test
  void answerIsFoldedInsideAnAsideAndTheListContinues() {
    LessonText text =
        lesson(":::try\n1. A?\n\n:::answer\nYes.\n:::\n\n2. B?\n\n:::answer Why\nNo.\n:::\n:::\n");

    assertThat(text.blocks().getFirst().toString())
        .containsSubsequence(
            "<aside",
            "<details class=\"answer\">",
            "<summary>Answer</summary>",
            "Yes.",
            "</details>",
            "<ol start=\"2\">",
            "<summary>Why</summary>",
            "</details>",
            "</aside>");
  }

  @Test
  void unclosedAnswerIsAProblem() {
    folder.texts(":::answer\nYes.\n" + EXERCISE);

    assertThat(problems()).anyMatch(it -> it.contains(":8: ':::answer' is never closed"));
  }

  private Quiz quiz(String text) {
    return lesson(text).quizzes().getFirst();
  }

  private LessonText lesson(String text) {
    return folder.texts(text + EXERCISE).load().lessons().getFirst().text(Language.EN);
  }

  private List<String> problems() {
    return folder.problems().stream().map(ContentProblem::toString).toList();
  }
}
