package dev.faultline.content;

import dev.faultline.grader.Judge;
import dev.faultline.grader.PuzzleAttempt;
import dev.faultline.grader.compile.SourceDiagnostic;
import dev.faultline.grader.process.ChildProcessException;
import dev.faultline.grader.process.InteractiveRunner;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.ManualActionKind;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.manual.ManualActionSearch;
import dev.faultline.sim.manual.ManualActionText;
import dev.faultline.sim.replay.ShareLinkToken;
import java.time.Duration;
import java.util.List;

/// Validates a puzzle before learners see it: the property holds without actions, the recorded
/// solution breaks it, and a short search finds no shorter solution.
public final class PuzzleValidator {

  /// A run ends when it has so many events, as it does in a panel.
  private static final int MAX_EVENTS = 600;

  /// How much is tried before a puzzle is called sound: all single actions, and more.
  private static final Effort SHORT = new Effort(2_000, Duration.ofSeconds(30));

  /// How many lists of one length are followed up.
  private static final int KEPT = 20_000;

  private final Puzzle puzzle;
  private final PuzzleAttempt trial;

  /// How much a search may try.
  ///
  /// @param runs that are made at most
  /// @param atMost real time for all of it
  public record Effort(long runs, Duration atMost) {}

  private PuzzleValidator(Puzzle puzzle, InteractiveRunner player) {
    this.puzzle = puzzle;
    Engine engine = Engines.named(puzzle.strategy().spec().engine());
    ManualActionSearch.Goal goal =
        new ManualActionSearch.Goal(
            engine.preset(puzzle.preset()).orElseThrow(), puzzle.tools(), puzzle.property());
    trial = new PuzzleAttempt(player, engine, goal);
  }

  /// What is wrong with `puzzle`; nothing when it is sound.
  public static List<String> complaints(Puzzle puzzle, Judge judge) throws InterruptedException {
    return complaints(puzzle, judge, /* seeksShorter= */ true);
  }

  /// The same; without the search for a shorter way it takes a fraction of the time.
  static List<String> complaints(Puzzle puzzle, Judge judge, boolean seeksShorter)
      throws InterruptedException {
    return complaints(puzzle, judge.open(puzzle.strategy().submission()), seeksShorter);
  }

  /// The same for a puzzle whose strategy the caller has opened. This closes it.
  public static List<String> complaints(
      Puzzle puzzle, Judge.Opening opening, boolean seeksShorter) {
    try {
      return switch (opening) {
        case Judge.Opening.Opened(InteractiveRunner player) -> {
          try (player) {
            PuzzleValidator check = new PuzzleValidator(puzzle, player);
            List<String> ofRecord = check.complaintsOfRecord();
            yield ofRecord.isEmpty() && seeksShorter ? check.complaintsOfLength() : ofRecord;
          }
        }
        case Judge.Opening.Refused(var remarks) -> List.of(refused(puzzle, remarks.getFirst()));
        case Judge.Opening.Failed() -> List.of("it could not be run, which is our fault");
      };
    } catch (ChildProcessException e) {
      return List.of("it could not be run: " + e.getMessage());
    }
  }

  /// The line is quoted too, since a strategy that is a change of another has no file to look in.
  private static String refused(Puzzle puzzle, SourceDiagnostic remark) {
    return "its wrong strategy is refused in line %d, '%s': %s"
        .formatted(
            remark.line(),
            puzzle
                .strategy()
                .source()
                .text()
                .lines()
                .skip(Math.max(0, remark.line() - 1))
                .findFirst()
                .orElse("")
                .strip(),
            remark.code());
  }

  /// The fewest actions that `effort` finds.
  ///
  /// @throws ChildProcessException when it took longer
  public static ManualActionSearch.Found seek(
      Puzzle puzzle, InteractiveRunner player, Effort effort) throws ChildProcessException {
    return new PuzzleValidator(puzzle, player).seek(effort, ShareLinkToken.MAX_ACTIONS);
  }

  private List<String> complaintsOfRecord() throws ChildProcessException {
    if (trial.attempt(List.of(), MAX_EVENTS).outcome()
        instanceof RunOutcome.Broken(String property, _, _, _)) {
      return List.of("'" + property + "' breaks before anything is done to it");
    }
    List<ManualAction> record = puzzle.shortest();
    if (record.isEmpty()) {
      return List.of("'shortest' is empty" + mend());
    }
    List<ManualAction> forbidden =
        record.stream()
            .filter(action -> !puzzle.tools().contains(ManualActionKind.of(action)))
            .toList();
    if (!forbidden.isEmpty()) {
      return List.of(
          "'shortest' has '%s', which 'tools' does not allow"
              .formatted(ManualActionText.write(forbidden.getFirst())));
    }
    PuzzleAttempt.Tried tried = trial.attempt(record, MAX_EVENTS);
    if (!tried.missed().isEmpty()) {
      ManualAction missed = record.get(tried.missed().getFirst());
      return List.of(
          "'%s' of 'shortest' cannot be done there%s"
              .formatted(ManualActionText.write(missed), mend()));
    }
    if (!trial.isBrokenBy(tried)) {
      return List.of("'shortest' does not break '" + puzzle.property() + "'" + mend());
    }
    return List.of();
  }

  private List<String> complaintsOfLength() throws ChildProcessException {
    List<ManualAction> record = puzzle.shortest();
    ManualActionSearch.Found found = seek(SHORT, Math.max(1, record.size() - 1));
    return found.actions().isEmpty() || found.actions().size() >= record.size()
        ? List.of()
        : List.of(
            "'shortest' has %d actions, and %d are enough: %s"
                .formatted(
                    record.size(),
                    found.actions().size(),
                    found.actions().stream().map(ManualActionText::write).toList()));
  }

  private String mend() {
    return "; './faultline seek " + puzzle.id() + "' finds one";
  }

  private ManualActionSearch.Found seek(Effort effort, int actions) throws ChildProcessException {
    ManualActionSearch.Limits limits =
        new ManualActionSearch.Limits(
            actions, effort.runs(), KEPT, puzzle.strategy().spec().stepBudget());
    return trial.search(limits, effort.atMost());
  }
}
