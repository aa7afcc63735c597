package dev.faultline.sim.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.engine.consensus.api.Accept;
import dev.faultline.engine.consensus.api.Accepted;
import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.engine.consensus.api.Prepare;
import dev.faultline.engine.consensus.api.Promise;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.SeedCounts;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceEvent.Kind;
import dev.faultline.sim.metering.StrategyAbortError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ManualActionExecutorTest {

  private static final Engine CONSENSUS = Engines.named("consensus");
  private static final int FIRST_ACCEPTOR = 2;
  private static final int MAX_EVENTS = 400;
  private static final int SEEDS = SeedCounts.of(5, 200);
  private static final List<ManualAction.CrashTiming> CRASH_TIMINGS =
      List.of(ManualAction.CrashTiming.values());

  @Test
  void droppedMessageIsLostImmediately() {
    int message = sends("calm", "Prepare").getFirst();

    RunResult run = simulate("calm", new ManualAction.Drop(message, message));

    assertThat(effects(run, message)).containsExactly(Kind.LOSE);
    TraceEvent lost = only(run, message, Kind.LOSE);
    assertThat(lost.timeMicros()).isEqualTo(events(run).get(message).timeMicros());
  }

  @Test
  void heldMessageWaitsUntilItIsDelivered() {
    int message = sends("calm", "Prepare").getFirst();
    RunResult held = simulate("calm", new ManualAction.Hold(message, message));
    int later = events(held).size() - 1;

    RunResult run =
        simulate(
            "calm",
            new ManualAction.Hold(message, message),
            new ManualAction.Deliver(later, message));

    assertThat(effects(held, message)).containsExactly(Kind.HOLD);
    assertThat(effects(run, message)).containsExactly(Kind.HOLD, Kind.DELIVER);
    assertThat(events(run).get(later + 1).kind()).isEqualTo(Kind.DELIVER);
  }

  @Test
  void manualDeliveryIsImmediate() {
    int message = sends("calm", "Prepare").getFirst();

    RunResult run = simulate("calm", new ManualAction.Deliver(message, message));

    TraceEvent delivery = only(run, message, Kind.DELIVER);
    assertThat(delivery.timeMicros()).isEqualTo(events(run).get(message).timeMicros());
  }

  @Test
  void manualDeliveryIgnoresPartitions() {
    RunResult planned = simulate("minority-cut");
    ManualAction partition = new ManualAction.Cut(0, List.of(0, 1));
    RunResult manual = simulate("calm", partition);

    int first = firstLostInFlight(planned);
    int second = firstLostInFlight(manual);

    assertThat(effects(simulate("minority-cut", new ManualAction.Deliver(first, first)), first))
        .containsExactly(Kind.DELIVER);
    assertThat(
            effects(simulate("calm", partition, new ManualAction.Deliver(second, second)), second))
        .containsExactly(Kind.DELIVER);
  }

  @Test
  void delayAddsToArrivalTime() {
    int message = sends("calm", "Prepare").getFirst();
    long usual = only(simulate("calm"), message, Kind.DELIVER).timeMicros();

    RunResult run = simulate("calm", new ManualAction.Delay(message, message, 7_000));

    assertThat(only(run, message, Kind.DELIVER).timeMicros()).isEqualTo(usual + 7_000);
  }

  @Test
  void duplicateArrivesOnceMoreEvenLongAfterTheMessage() {
    int message = sends("calm", "Prepare").getFirst();
    int last = events(simulate("calm")).size() - 1;

    RunResult run = simulate("calm", new ManualAction.Duplicate(last, message));

    assertThat(effects(run, message)).containsExactly(Kind.DELIVER, Kind.DUPLICATE, Kind.DELIVER);
  }

  @Test
  void dropLosesEveryCopy() {
    int message = sends("calm", "Prepare").getFirst();

    RunResult run =
        simulate(
            "calm",
            new ManualAction.Duplicate(message, message),
            new ManualAction.Drop(message + 1, message));

    assertThat(effects(run, message)).containsExactly(Kind.DUPLICATE, Kind.LOSE, Kind.LOSE);
  }

  @Test
  void crashedNodeStaysDownUntilItIsRestarted() {
    RunResult down =
        simulate("calm", new ManualAction.Crash(0, FIRST_ACCEPTOR, ManualAction.CrashTiming.NOW));
    int last = events(down).size() - 1;
    RunResult up =
        simulate(
            "calm",
            new ManualAction.Crash(0, FIRST_ACCEPTOR, ManualAction.CrashTiming.NOW),
            new ManualAction.Restart(last, FIRST_ACCEPTOR));

    assertThat(at(down, FIRST_ACCEPTOR)).contains(Kind.CRASH).doesNotContain(Kind.DELIVER);
    assertThat(at(up, FIRST_ACCEPTOR)).contains(Kind.CRASH, Kind.RESTART);
  }

  @Test
  void crashBeforeSyncForgetsAndCrashAfterSyncRemembers() {
    RunResult before =
        simulate(
            "calm",
            new ManualAction.Crash(3, FIRST_ACCEPTOR, ManualAction.CrashTiming.BEFORE_SYNC));
    RunResult after =
        simulate(
            "calm", new ManualAction.Crash(3, FIRST_ACCEPTOR, ManualAction.CrashTiming.AFTER_SYNC));

    assertThat(at(before, FIRST_ACCEPTOR)).containsSubsequence(Kind.AIM, Kind.WRITE, Kind.CRASH);
    assertThat(at(before, FIRST_ACCEPTOR)).doesNotContain(Kind.SYNC);
    assertThat(at(after, FIRST_ACCEPTOR))
        .containsSubsequence(Kind.AIM, Kind.WRITE, Kind.SYNC, Kind.CRASH);
    assertThat(before.outcome()).isEqualTo(new RunOutcome.Passed());
  }

  @Test
  void partitionDropsMessagesUntilHealed() {
    RunResult partition = simulate("calm", new ManualAction.Cut(0, List.of(0, 1)));
    RunResult healed =
        simulate("calm", new ManualAction.Cut(0, List.of(0, 1)), new ManualAction.Heal(1));

    assertThat(kinds(partition)).contains(Kind.LOSE).doesNotContain(Kind.DELIVER);
    assertThat(kinds(healed)).contains(Kind.MEND, Kind.DELIVER).doesNotContain(Kind.LOSE);
  }

  @Test
  void manualRequestReachesNode() {
    RunResult run = simulate("lost-promise", new ManualAction.Ask(0, 1, "plum"));

    assertThat(events(run))
        .anyMatch(event -> event.kind() == Kind.CLIENT && event.content().contains("plum"));
  }

  @Test
  void crashedProposerNeverUsesABallotTwice() {
    int decided = kinds(simulate("calm")).lastIndexOf(Kind.DECIDE);
    RunResult run =
        simulate(
            "calm",
            new ManualAction.Crash(decided, 0, ManualAction.CrashTiming.NOW),
            new ManualAction.Restart(decided + 1, 0),
            new ManualAction.Ask(decided + 2, 0, "fig"));

    assertThat(run.outcome()).isEqualTo(new RunOutcome.Passed());
    assertThat(run.skippedActions()).isEmpty();
  }

  @Test
  void inapplicableActionsAreReportedAndIgnored() {
    RunResult plain = simulate("calm");

    RunResult run =
        simulate(
            "calm",
            new ManualAction.Drop(2, 1),
            new ManualAction.Hold(2, -5),
            new ManualAction.Deliver(2, 1 << 20),
            new ManualAction.Duplicate(2, 0),
            new ManualAction.Delay(2, 0, 1),
            new ManualAction.Crash(2, 99, ManualAction.CrashTiming.NOW),
            new ManualAction.Crash(2, -1, ManualAction.CrashTiming.BEFORE_SYNC),
            new ManualAction.Restart(2, 0),
            new ManualAction.Restart(2, 99),
            new ManualAction.Cut(2, List.of()),
            new ManualAction.Cut(2, List.of(0, 1, 2, 3, 4)),
            new ManualAction.Cut(2, List.of(-1, 99)),
            new ManualAction.Heal(2),
            new ManualAction.Ask(2, 77, "plum"),
            new ManualAction.Heal(1_000_000));

    assertThat(run.digest()).isEqualTo(plain.digest());
    assertThat(run.skippedActions()).isEqualTo(IntStream.range(0, 15).boxed().toList());
  }

  @Test
  void manualCrashDoesNotMaskMissedPlannedCrash() {
    Preset preset = preset("restart-without-sync");
    List<ManualAction> manual =
        List.of(new ManualAction.Crash(6, FIRST_ACCEPTOR + 1, ManualAction.CrashTiming.NOW));

    RunResult run =
        CONSENSUS.run(
            preset.toRunSpec(manual),
            SwallowsSignals::new,
            new RunOptions(Long.MAX_VALUE, true, MAX_EVENTS));

    assertThat(run.skippedActions()).isEmpty();
    assertThat(run.outcome()).isInstanceOf(RunOutcome.Inconclusive.class);
  }

  /// An acceptor that catches what a crash throws, and goes on.
  private static final class SwallowsSignals implements Acceptor {

    @Override
    public void start(Context context) {
      // Stateless.
    }

    @Override
    public void onPrepare(NodeId from, Prepare prepare, Context context) {
      try {
        context.disk().put("ballot", prepare);
        context.disk().sync();
      } catch (StrategyAbortError signal) {
        context.log("nothing happened");
      }
      context.send(from, new Promise(prepare.ballot(), Optional.empty()));
    }

    @Override
    public void onAccept(NodeId from, Accept accept, Context context) {
      context.send(from, new Accepted(accept.proposal()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"consensus", "remote"})
  void everyPresetIsDeterministicAndPasses(String name) {
    Engine engine = Engines.named(name);
    assertThat(engine.presets()).isNotEmpty();
    for (Preset preset : engine.presets()) {
      RunResult run = simulate(engine, preset, List.of());
      assertThat(simulate(engine, preset, List.of()).digest()).isEqualTo(run.digest());
      assertThat(run.outcome()).as(preset.name()).isEqualTo(new RunOutcome.Passed());
      assertThat(run.faultsArmed()).as(preset.name()).isEqualTo(run.faultsPlanned());
    }
  }

  @ParameterizedTest
  @MethodSource("presets")
  void correctStrategySurvivesRandomActions(Preset preset) {
    Engine engine = engineOf(preset);
    for (int seed = 0; seed < SEEDS; seed++) {
      SeededRandom random = SeededRandom.stream(seed, RandomStreamName.of("hands"));
      List<ManualAction> actions = new ArrayList<>();
      for (int i = 0; i < 25; i++) {
        RunResult run = simulate(engine, preset, actions);
        int size = events(run).size();
        int at = actions.isEmpty() ? 0 : actions.getLast().atEvent() + 1;
        if (at < size) {
          actions.add(random(preset, random, at + random.index(Math.min(8, size - at))));
        }
      }
      RunResult run = simulate(engine, preset, actions);
      assertThat(run.outcome())
          .as("%s %s", preset.name(), actions)
          .isEqualTo(new RunOutcome.Passed());
    }
  }

  static List<Preset> presets() {
    List<Preset> all = new ArrayList<>(CONSENSUS.presets());
    all.addAll(Engines.named("remote").presets());
    return all;
  }

  private static Engine engineOf(Preset preset) {
    return CONSENSUS.presets().contains(preset) ? CONSENSUS : Engines.named("remote");
  }

  private static ManualAction random(Preset preset, SeededRandom random, int at) {
    int node = random.index(preset.plan().nodeCount());
    int message = random.index(at + 1);
    return switch (random.index(12)) {
      case 0, 1 -> new ManualAction.Drop(at, message);
      case 2 -> new ManualAction.Duplicate(at, message);
      case 3, 4 -> new ManualAction.Hold(at, message);
      case 5 -> new ManualAction.Deliver(at, message);
      case 6 -> new ManualAction.Delay(at, message, 1 + random.index(30_000));
      case 7 ->
          preset.crashes()
              ? new ManualAction.Crash(at, node, CRASH_TIMINGS.get(random.index(3)))
              : new ManualAction.Drop(at, message);
      case 8, 9 -> new ManualAction.Restart(at, node);
      case 10 -> new ManualAction.Cut(at, List.of(node));
      default -> new ManualAction.Heal(at);
    };
  }

  /// Events that send a message of `type`.
  private static List<Integer> sends(String preset, String type) {
    List<TraceEvent> events = events(simulate(preset));
    return IntStream.range(0, events.size())
        .filter(i -> events.get(i).kind() == Kind.SEND && events.get(i).type().equals(type))
        .boxed()
        .toList();
  }

  private static RunResult simulate(String preset, ManualAction... actions) {
    return simulate(CONSENSUS, preset(preset), List.of(actions));
  }

  private static Preset preset(String name) {
    return CONSENSUS.presets().stream()
        .filter(preset -> preset.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static RunResult simulate(Engine engine, Preset preset, List<ManualAction> actions) {
    return engine.run(
        preset.toRunSpec(actions),
        engine.plain(preset.role()),
        new RunOptions(Long.MAX_VALUE, true, MAX_EVENTS));
  }

  private static List<TraceEvent> events(RunResult run) {
    return Objects.requireNonNull(run.trace()).events();
  }

  private static List<Kind> kinds(RunResult run) {
    return events(run).stream().map(TraceEvent::kind).toList();
  }

  /// The first message that is lost as it arrives.
  private static int firstLostInFlight(RunResult run) {
    return events(run).stream()
        .filter(event -> event.kind() == Kind.LOSE)
        .filter(event -> events(run).get(event.cause()).timeMicros() < event.timeMicros())
        .findFirst()
        .orElseThrow()
        .cause();
  }

  /// The kinds of the events caused by a message.
  private static List<Kind> effects(RunResult run, int message) {
    return events(run).stream()
        .filter(event -> event.cause() == message)
        .map(TraceEvent::kind)
        .toList();
  }

  private static TraceEvent only(RunResult run, int message, Kind kind) {
    List<TraceEvent> found =
        events(run).stream()
            .filter(event -> event.cause() == message && event.kind() == kind)
            .toList();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  private static List<Kind> at(RunResult run, int node) {
    return events(run).stream()
        .filter(event -> event.node() == node)
        .map(TraceEvent::kind)
        .toList();
  }
}
