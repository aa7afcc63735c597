package dev.faultline.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.engine.commit.twophase.CommitClientRequest;
import dev.faultline.engine.commit.twophase.CoordinatorRole;
import dev.faultline.engine.commit.twophase.PlainCoordinator;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Role;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommitEngineTest {

  private static final RunOptions UNRECORDED = new RunOptions(1_000_000, false);
  private static final RunOptions PANEL = new RunOptions(1_000_000, true, 400);

  private final Engine engine = Engines.named("commit");

  static List<Role> roles() {
    return new CommitEngine().roles();
  }

  @Test
  void viewShowsLocksAndInDoubtParticipants() {
    View view = view("coordinator-down");

    assertThat(view.lanes()).extracting(View.Lane::name).containsExactly("c0", "p1", "p2");
    assertThat(view.cells())
        .extracting(View.Cell::name)
        .contains("cell.locks", "cell.in-doubt", "cell.decided");
    assertThat(view.indicators()).extracting(View.Lamp::name).containsExactly("lamp.left");
    assertThat(english().render(view.indicators().getFirst().says()))
        .isEqualTo("In doubt when the coordinator crashed: p1, p2");
  }

  @ParameterizedTest
  @CsvSource({
    "coordinator-down, 1, status, @figure.commit.status.active @figure.commit.status.in-doubt"
        + " @figure.commit.status.Commit",
    "tcc-late-try, 1, available, 100 70 100",
    "tcc-shop, 2, reserved, 0 1 0",
    "outbox-lost-reply, 0, outbox-rows, 0 2 1 0",
    "proxy-orphan, 4, row-locks, 0 1 2 3 2 1 0"
  })
  void figuresFollowTheStateOfANode(String preset, int node, String state, String values) {
    List<String> changes = new ArrayList<>();
    for (View.Cell cell : view(preset).figureLabels().cells()) {
      boolean isWanted = cell.lane() == node && cell.name().equals("cell." + state);
      if (isWanted && (changes.isEmpty() || !changes.getLast().equals(cell.value()))) {
        changes.add(cell.value());
      }
    }

    assertThat(String.join(" ", changes)).isEqualTo(values);
  }

  @Test
  void locksAreHeldBeforePrepare() {
    View view = view("calm");

    View.Row request = first(view, TraceEvent.Kind.CLIENT);
    assertThat(view.cells())
        .filteredOn(cell -> cell.row() == request.event())
        .containsExactly(
            new View.Cell(request.event(), 1, "cell.locks", "1"),
            new View.Cell(request.event(), 2, "cell.locks", "1"));
  }

  @Test
  void coordinatorAbortsBeforeLateVoteArrives() {
    View view = view("late-vote");

    assertThat(view.rows()).noneMatch(row -> row.label().equals("Commit 1"));
    View.Row abort =
        view.rows().stream().filter(row -> row.label().equals("Abort 1")).findFirst().orElseThrow();
    assertThat(view.rows())
        .filteredOn(row -> row.kind() == TraceEvent.Kind.DELIVER && row.label().equals("Yes 1"))
        .filteredOn(row -> row.peer() == 2)
        .isNotEmpty()
        .allMatch(row -> row.event() > abort.event());
  }

  @Test
  void preparedParticipantKeepsLocksAcrossCrash() {
    View view = view("participant-down");

    View.Row crash = first(view, TraceEvent.Kind.CRASH);
    View.Row decision =
        view.rows().stream()
            .filter(row -> row.kind() == TraceEvent.Kind.DECIDE && row.lane() == crash.lane())
            .findFirst()
            .orElseThrow();
    assertThat(view.cells())
        .filteredOn(cell -> cell.lane() == crash.lane() && cell.row() >= crash.event())
        .containsExactly(
            new View.Cell(decision.event(), crash.lane(), "cell.locks", "–"),
            new View.Cell(decision.event(), crash.lane(), "cell.in-doubt", "–"));
  }

  private static View.Row first(View view, TraceEvent.Kind kind) {
    return view.rows().stream().filter(row -> row.kind() == kind).findFirst().orElseThrow();
  }

  @Test
  void rejectsUnknownNames() {
    assertThatThrownBy(() -> run(CoordinatorRole.ID, "nowhere", 1, UNRECORDED))
        .hasMessageStartingWith("engine commit has no family 'nowhere'; it has: ");
    assertThatThrownBy(() -> engine.plain("manager"))
        .hasMessage(
            "engine commit has no role 'manager'; it has: coordinator, participant, service,"
                + " non-blocking, proxy, outbox, tcc, orchestrator, at-resource");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "1 ", "1 p2", "-1", "1 -p", "1234567", "1 -p2-p3"})
  void rejectsMalformedOperation(String text) {
    assertThatThrownBy(() -> CommitClientRequest.of(new Operation(0, 0, text)))
        .hasMessage("'" + text + "' is not a transaction; examples: '1', '2 -p1'");
  }

  @Test
  void requestTextRoundTrips() {
    CommitClientRequest request = new CommitClientRequest(12, List.of(1, 3));

    assertThat(request.text()).isEqualTo("12 -p1 -p3");
    assertThat(CommitClientRequest.of(new Operation(0, 0, request.text()))).isEqualTo(request);
  }

  @Test
  void rejectsInvalidPlans() {
    FaultPlan faults = new FaultPlan(NetworkModel.calm(1, 1), List.of(), 1, 2);
    Plan coordinators = new Plan(List.of(2, 1), List.of(), faults);
    Plan misdirected = new Plan(List.of(1, 1), List.of(new Operation(0, 1, "1")), faults);

    assertThatThrownBy(() -> engine.cluster("coordinator", coordinators, PlainCoordinator::new))
        .hasMessage("a plan for commits has one coordinator and some participants, not [2, 1]");
    assertThatThrownBy(() -> engine.cluster("coordinator", misdirected, PlainCoordinator::new))
        .hasMessage("an operation is for p1; clients ask the coordinator");
  }

  /// Learners store their own records, with arbitrary content.
  @Test
  void viewHandlesHugeNumberInLearnerRecord() {
    TraceEvent write =
        new TraceEvent(
            0, TraceEvent.Kind.WRITE, 1, -1, -1, "Kept", "Kept(transaction=12345678901234567890)");
    Trace trace =
        new Trace(
            Trace.FORMAT,
            "commit",
            1,
            "participant",
            "calm",
            List.of("c0", "p1"),
            List.of(write),
            0);

    assertThat(engine.view(trace).rows()).hasSize(1);
  }

  private RunResult run(String role, String family, long seed, RunOptions options) {
    return engine.run(new Scenario(role, family, seed), engine.plain(role), options);
  }

  private View view(String name) {
    Preset preset = engine.preset(name).orElseThrow();
    RunResult result = engine.run(preset.toRunSpec(List.of()), engine.plain(preset.role()), PANEL);
    Trace trace = Objects.requireNonNull(result.trace());
    return engine.view(trace);
  }

  private static SentenceRenderer english() {
    return SentenceRenderer.of("commit", Locale.ENGLISH);
  }
}
