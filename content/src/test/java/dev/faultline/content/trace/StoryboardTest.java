package dev.faultline.content.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.trace.Storyboard.Mark;
import dev.faultline.content.trace.Storyboard.Shape;
import dev.faultline.sim.Property;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Sentence;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Storyboards built from real runs, and the errors for steps that do not fit them.
class StoryboardTest {

  private static final String CALL = "run: engine=remote preset=reply-lost";

  @Test
  void stepsShowOnlyTheirEventsInTheAuthorsColumns() {
    Storyboard board =
        board(
            CALL,
            "columns: c1 \"Phone, old\", s0",
            "step: deliver request, execute \"The *first* try.\"",
            "step: lose Reply 1 at c1, timer \"It says \"lost\".\"");

    assertThat(board.columns())
        .extracting(column -> column.title() + "/" + column.subtitle())
        .containsExactly("Phone, old/Phone 1", "Coffee machine/server");
    assertThat(board.steps().getFirst().sentenceHtml()).isEqualTo("The <em>first</em> try.");
    assertThat(marks(board))
        .containsExactly(
            new Mark(Shape.DELIVERED, 0, 1, "request 1: latte", 0),
            new Mark(Shape.ACTION, 1, 1, "make latte #1", 0),
            new Mark(Shape.LOST, 1, 0, "reply 1: latte #1", 0),
            new Mark(Shape.ACTION, 0, 0, "timeout", 0));
  }

  @Test
  void patternsAreEnglishAndLabelsAreInTheReadersLanguage() {
    FigureRunSpec run =
        TraceFigureFixture.spec(
            "run: engine=commit preset=saga-sold-out", "step: deliver refund 30 \"退款。\"");

    Storyboard board =
        StoryboardBuilder.build(run, run.inputs().runDefault(), Locale.CHINESE).orElseThrow();

    assertThat(board.columns()).extracting(Storyboard.Column::title).containsExactly("书店", "账户服务");
    assertThat(marks(board)).extracting(Mark::label).containsExactly("退款 30");
  }

  @Test
  void transfersAreLabelledWithTheirCallPayeeAndAmount() {
    Storyboard board =
        board(
            "run: engine=remote preset=transfer",
            "step: deliver, execute, deliver, complete \"x\"");

    assertThat(marks(board))
        .extracting(Mark::label)
        .containsExactly("call 1.1: 10 to ann", "pay ann 10", "receipt #1", "done: 10 to ann");
  }

  @Test
  void gossipMessagesAreLabelledWithKeysAndVersions() {
    Storyboard board = board("run: engine=gossip preset=overwrite", "step: 6 × deliver \"x\"");

    assertThat(marks(board))
        .extracting(Mark::label)
        .containsExactly(
            "digest: x v1", "request x", "x=1 v1", "digest: x v1", "empty digest", "x=1 v1");
  }

  @Test
  void oauthMessagesAreLabelledWithTheCredentialsThatTheyCarry() {
    Storyboard board = board("run: engine=security preset=calm", "step: 8 × deliver \"x\"");

    assertThat(marks(board))
        .extracting(Mark::label)
        .containsExactly(
            "sign in",
            "redirect",
            "authorization request",
            "code 5s4fyn",
            "code 5s4fyn",
            "code + verifier",
            "tokens",
            "access token");
  }

  @Test
  void stateIsShownWhereItChangesAndAtTheEnd() {
    Storyboard board =
        board(
            "run: engine=commit preset=saga-sold-out",
            "columns: shop, account, stock",
            "state: balance, books",
            "step: deliver pay 30 \"a\"",
            "step: deliver ship 4 \"b\"",
            "step: deliver refund \"c\"",
            "step: complete \"d\"");

    assertThat(board.columns().get(1).state().getFirst().value()).isEqualTo("100");
    assertThat(states(board))
        .containsExactly("balance 70! books 3", "", "balance 100! books 3", "balance 100 books 3");
  }

  @Test
  void stepDoesNotShowTheEffectOfTheNextStep() {
    Storyboard board =
        board(CALL, "state: cups", "step: deliver request \"a\"", "step: execute \"b\"");

    assertThat(states(board)).containsExactly("", "cups made 1!");
  }

  @Test
  void transactionsHaveColumnsAndValues() {
    Storyboard board =
        board(
            "run: engine=store preset=lost-update",
            "step: 2 × execute read \"a\"",
            "step: complete wait, complete abort, execute write, complete commit \"b\"");

    assertThat(board.columns()).extracting(Storyboard.Column::title).containsExactly("T1", "T2");
    assertThat(marks(board))
        .extracting(mark -> mark.from() + " " + mark.label())
        .containsExactly(
            "0 read 100", "1 read 100", "0 wait for lock", "1 abort", "0 write 110", "0 commit");
  }

  @Test
  void abortRestoresTheValuesOfSeveralRows() {
    Storyboard board =
        board(
            "run: engine=store preset=deadlock",
            "columns: T1, T2, db",
            "state: balances",
            "step: execute write row 0: 110, execute write row 1: 120 \"a\"",
            "step: complete abort at T2 \"b\"",
            "step: execute write row 1 at T1 \"c\"");

    assertThat(states(board))
        .containsExactly("balances 110, 120!", "balances 110, 100!", "balances 110, 110!");
  }

  @Test
  void lateMessageNamesTheStepThatSentIt() {
    Storyboard board =
        board(
            "run: engine=commit preset=saga-overtaken",
            "step: send pay \"a\"",
            "step: deliver refund, deliver pay \"b\"");

    assertThat(marks(board))
        .containsExactly(
            new Mark(Shape.IN_FLIGHT, 0, 1, "pay 30", 0),
            new Mark(Shape.DELIVERED, 0, 1, "refund 30", 0),
            new Mark(Shape.DELIVERED, 0, 1, "pay 30", 1));
  }

  @Test
  void logsAndPartitionsAreShownInALongRun() {
    Storyboard board =
        board(
            "run: engine=consensus preset=raft-figure-8",
            "columns: n0, n1, n2, n3, n4",
            "state: log",
            "step: deliver append x=2 at n1 \"a\"",
            "step: execute leader at n0, deliver append x=2 at n2 \"b\"");

    assertThat(board.steps())
        .extracting(Storyboard.Step::partitions)
        .containsExactly(List.of(1), List.of(2, 3));
    assertThat(board.steps().getLast().states().getLast().getFirst().entries())
        .extracting(entry -> entry.text() + (entry.tentative() ? "?" : ""))
        .containsExactly("x=1", "x=3?");
  }

  @Test
  void manualPartitionIsShownUntilItHeals() {
    Storyboard board =
        board(
            "run: engine=remote preset=calm",
            "do: 1 cut.0",
            "do: 8 mend",
            "step: lose \"a\"",
            "step: deliver \"b\"");

    assertThat(board.steps())
        .extracting(Storyboard.Step::partitions)
        .containsExactly(List.of(0), List.of());
  }

  @Test
  void violationIsShownAtItsStep() {
    FigureRunSpec run =
        TraceFigureFixture.spec(
            CALL, "step: lose \"a\"", "step: deliver \"b\"", "step: complete \"c\"");
    RunOutcome outcome =
        new RunOutcome.Broken("executed-once", Property.Kind.SAFETY, 13, Sentence.of("any"));
    CompletedRun violated = new CompletedRun(run.inputs().runDefault().trace(), outcome, List.of());

    Storyboard board = StoryboardBuilder.build(run, violated, Locale.ENGLISH).orElseThrow();

    assertThat(board.steps())
        .extracting(step -> step.violation().isEmpty())
        .containsExactly(true, false, true);
  }

  @Test
  void unmatchedStepIsReportedWithTheEventsThatFollow() {
    FigureRunSpec run =
        TraceFigureFixture.spec(CALL, "step: lose \"a\"", "step: deliver request 2 \"b\"");
    CompletedRun completed = run.inputs().runDefault();

    assertThat(FigureRunChecker.of(run, completed))
        .singleElement()
        .satisfies(mismatch -> {
          assertThat(mismatch.line()).isEqualTo(4);
          assertThat(mismatch.error().message(Locale.ENGLISH))
              .isEqualTo("the step's 'deliver request 2' matches no event from event 9 on");
          assertThat(mismatch.error().fix(Locale.ENGLISH))
              .endsWith("'deliver request 1: latte at s0', 'deliver reply 1: latte #1 at c1'");
        });
    assertThat(StoryboardBuilder.build(run, completed, Locale.ENGLISH)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "columns: c1, s9 | lose          | 3: the run has no actor 's9'",
        "columns: c1     | lose          | 4: the step involves 's0', which has no column",
        "state: mugs     | lose          | 3: no column has the state 'mugs'",
        "until: 8        | lose, timer   | 4: the step's 'timer' matches no event, because no event is left",
        "from: 9         | lose          | 4: the step's 'lose' matches no event from event 9 on",
        "from: 0         | 2 × execute   | 4: the step's '2 × execute' matches no event from event 7 on",
        "from: 0         | lose rep      | 4: the step's 'lose rep' matches no event from event 0 on",
        "from: 0         | execute at c1 | 4: the step's 'execute at c1' matches no event from event 0 on"
      })
  void lineThatDoesNotFitTheRunIsReported(String line, String events, String mismatch) {
    assertThat(TraceFigureFixture.mismatches(CALL, line, "step: " + events + " \"a\""))
        .containsExactly(mismatch);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "step: lose          | 'step: lose' cannot be parsed",
        "step: lose “a”      | 'step: lose “a”' cannot be parsed",
        "step: drop \"a\"    | 'drop' is not an event",
        "step: 0 × lose \"a\" | '0 × lose' is not an event",
        "columns: c1 s0      | 'columns: c1 s0' cannot be parsed",
        "columns:            | 'columns: ' cannot be parsed",
        "columns: c1, c1     | 'c1' has two columns"
      },
      quoteCharacter = '`')
  void malformedLineIsReported(String line, String problem) {
    assertThat(TraceFigureFixture.problems(CALL, line, "step: lose \"a\""))
        .containsExactly("3: " + problem);
  }

  @Test
  void columnsNeedSteps() {
    assertThat(TraceFigureFixture.problems(CALL, "columns: c1", "expects: 1 × execute"))
        .containsExactly("2: the run has columns: or state:, but no steps");
  }

  @Test
  void languagesShareTheEventsButNotTheSentencesOrTitles() {
    assertThat(
            TraceFigureFixture.figure(CALL, "columns: c1 \"Phone\", s0", "step: lose \"Lost.\"")
                .script())
        .containsExactly(CALL, "columns: c1, s0", "step: lose");
  }

  @Test
  void recoveryShowsItsDiskInAColumnOfItsOwn() {
    Storyboard board =
        board(
            "run: engine=store preset=checkpoint",
            "do: 17 crash.0",
            "do: 18 restart.0",
            "columns: db, log, disk",
            "state: disk",
            "step: write 2, write write p0, write 4, execute undo, write 5 \"Undone.\"");

    assertThat(marks(board))
        .extracting(mark -> mark.from() + " " + mark.label())
        .containsExactly(
            "1 2: T1 commit",
            "2 write p0 = 30",
            "1 4: T2 changes p0 by +20",
            "0 undo: p0 = 50",
            "1 5: T2 end");
    assertThat(board.columns())
        .extracting(column -> column.state().size())
        .containsExactly(0, 0, 1);
  }

  @Test
  void pagerShowsARootThatSurvivesACrashUnsynced() {
    Storyboard board =
        board(
            "run: engine=store preset=two-roots",
            "do: 15 power-cut.0 all",
            "columns: db, roots",
            "state: b0",
            "step: crash \"The root survives.\"");

    assertThat(states(board)).containsExactly("root in b0 p0→b4 p1→b5!");
  }

  @Test
  void mvccReadShowsTheValueOfTheVersionThatItSees() {
    Storyboard board =
        board(
            "run: engine=store preset=long-reader",
            "step: 2 × execute write, execute read \"T1 reads its snapshot.\"");

    assertThat(marks(board))
        .extracting(Mark::label)
        .containsExactly("write row 0: 120", "write row 0: 150", "read row 0: 100");
  }

  private static Storyboard board(String... lines) {
    FigureRunSpec run = TraceFigureFixture.spec(lines);
    CompletedRun completed = run.inputs().runDefault();
    assertThat(FigureRunChecker.of(run, completed)).isEmpty();
    return StoryboardBuilder.build(run, completed, Locale.ENGLISH).orElseThrow();
  }

  private static List<Mark> marks(Storyboard board) {
    return board.steps().stream().flatMap(step -> step.marks().stream()).toList();
  }

  /// The state below each step; `!` marks a change.
  private static List<String> states(Storyboard board) {
    return board.steps().stream()
        .map(step ->
            step.states().stream()
                .flatMap(List::stream)
                .map(state -> state.name() + " " + state.value() + (state.changed() ? "!" : ""))
                .toList())
        .map(states -> String.join(" ", states))
        .toList();
  }
}
