package dev.faultline.runner.savedtest;

import dev.faultline.custom.CustomEngine;
import dev.faultline.custom.FaultKind;
import dev.faultline.sim.Engine;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Operation;
import dev.faultline.sim.PanelControls;
import dev.faultline.sim.Property;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.replay.ShareLinkToken;
import dev.faultline.sim.trace.TraceEventGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.BiFunction;

/// Runs a scenario that a learner saved as a test against their present code. The changed code may
/// send other messages at other times, so the test's message faults and manual actions must be
/// placed anew. They are added one at a time, and the run is repeated after each, to find the place
/// of the next. If they cannot be placed, the test is a *misfit*, which neither passes nor fails.
///
/// The result is an ordinary replay, which the debugger and the *panel*, the interactive simulator
/// on a page, can show.
public final class SavedTestRunner {

  /// The most events that a panel shows.
  private static final int MAX_EVENTS = 6_000;

  /// A scenario with more message faults is replayed unchanged. So many faults are random noise,
  /// and were not aimed at particular messages.
  private static final int MAX_MESSAGE_FAULTS = 30;

  private final SavedRun saved;
  private final Engine engine;
  private final BiFunction<RunSpec, Integer, RunResult> simulator;
  private final ClusterMapping mapping;
  private final EventMatcher matcher;
  private final int maxEvents;
  private final List<ManualAction> actions = new ArrayList<>();
  private ReplayableRun replay;
  private int missedFaults;

  /// The index of the event up to which the run no longer changes. Further faults and actions are
  /// placed after it.
  private int settled;

  /// @param simulator records a run of the learner's code, up to a number of events
  public SavedTestRunner(
      SavedRun saved, Engine engine, BiFunction<RunSpec, Integer, RunResult> simulator) {
    this.saved = saved;
    this.engine = engine;
    this.simulator = simulator;
    mapping =
        new ClusterMapping(
            saved, engine instanceof CustomEngine it ? it.description().nodes() : saved.nodes());
    matcher = new EventMatcher(saved, mapping);
    maxEvents =
        mapping.isSameCluster()
            ? Math.clamp(3L * saved.events().size(), MAX_EVENTS / 3, MAX_EVENTS)
            : MAX_EVENTS;
    replay = saved.replay();
  }

  public SavedTestResult run() {
    if (engine.controls(replay.role()) == PanelControls.STEPS) {
      return runService();
    }
    if (mapping.lacksNodes()) {
      return new SavedTestResult(misfit("exercise"));
    }
    NavigableMap<Integer, MessageFaults.MessageFault> faults = MessageFaults.of(saved);
    if (!mapping.isSameCluster()) {
      replay = mapping.replayIn(engine.presets().getFirst());
    } else {
      if (faults.size() > MAX_MESSAGE_FAULTS || saved.events().size() == SavedRun.MAX_EVENTS) {
        faults.clear();
      }
      // If the saved replay still fails as it is, its faults need not be placed again.
      if (!faults.isEmpty() && saved.actions().isEmpty()) {
        RunResult unchanged = wholeRun();
        if (isFailure(unchanged)) {
          return result(unchanged, unchanged.outcome());
        }
      }
      replay = faults.isEmpty() ? replay : MessageFaults.without(replay);
    }
    int faultCount = faults.size();
    ActionPlacer placer = new ActionPlacer(saved, matcher);
    for (int i = 0; i < saved.actions().size(); i++) {
      // The faults before this action are added first. `addFaults` clears the view that it gets,
      // which removes them from `faults`.
      addFaults(faults.headMap(saved.actions().get(i).atEvent(), /* inclusive= */ true));
      RunResult before = simulate(maxEvents);
      if (settled >= events(before).size()
          || !addActions(placer.place(i, events(before), settled))) {
        // The action cannot be placed, so the test does not fit the code. A violation of safety
        // still counts, since later actions could not undo it. A lack of progress does not, since
        // they might have ended it.
        boolean isUnsafe =
            before.outcome() instanceof RunOutcome.Broken it
                ? it.kind() == Property.Kind.SAFETY
                : !(before.outcome() instanceof RunOutcome.Passed);
        return result(before, isUnsafe ? before.outcome() : misplaced(i));
      }
    }
    addFaults(faults);
    return finish(faultCount > 0 && missedFaults == faultCount);
  }

  /// A service's faults and moves name a request's calls by their order, so they need no placing. A
  /// run that was saved while it was paused goes on to its end.
  private SavedTestResult runService() {
    actions.addAll(saved.actions());
    RunResult run = simulate(Integer.MAX_VALUE);
    if (run.isTruncated()) {
      actions.add(new ManualAction.Heal(actions.size()));
      run = simulate(Integer.MAX_VALUE);
    }
    boolean missesFaults =
        run.outcome() instanceof RunOutcome.Passed
            && isDisturbed(saved.events())
            && !isDisturbed(events(run));
    return result(run, missesFaults ? misfit("calls") : run.outcome());
  }

  private static boolean isDisturbed(List<TraceEvent> events) {
    return events.stream().anyMatch(it -> it.type().equals(TraceEvent.DISTURBED));
  }

  /// Adds each of `faults` to the replay at the corresponding message, and then clears the map.
  private void addFaults(Map<Integer, MessageFaults.MessageFault> faults) {
    // Each fault counts as missed until its message is found.
    missedFaults += faults.size();
    faults.entrySet().stream()
        .limit(MAX_MESSAGE_FAULTS)
        .forEachOrdered(fault -> {
          List<TraceEvent> events = events(simulate(maxEvents));
          long healMicros = replay.plan().faults().healMicros();
          matcher
              .find(
                  fault.getKey(),
                  events,
                  it -> it > settled && events.get(it).timeMicros() < healMicros)
              .ifPresent(it -> {
                replay = fault.getValue().addTo(replay, events.subList(0, it + 1));
                settled = it;
                missedFaults--;
              });
        });
    faults.clear();
  }

  /// Adds those of `placed` that take effect, and returns whether any does. Each of them runs after
  /// the step of the previous one, so `settled` advances by one step for each.
  private boolean addActions(List<ManualAction> placed) {
    int count = actions.size();
    if (placed.isEmpty() || count + placed.size() > ShareLinkToken.MAX_ACTIONS) {
      return false;
    }
    actions.addAll(placed);
    RunResult run = simulate(maxEvents);
    run.skippedActions().reversed().forEach(it -> actions.remove((int) it));
    TraceEventGroups steps = TraceEventGroups.of(events(run));
    settled = placed.getFirst().atEvent() + 1;
    for (int i = count + 1; i < actions.size() && settled < events(run).size(); i++) {
      settled = steps.of(settled).last() + 1;
    }
    return actions.size() > count;
  }

  /// Executes the complete run, and judges it. A run without a failure passes only if it still
  /// tests what the saved one did: it must meet some of its faults, and last as long.
  private SavedTestResult finish(boolean missedAllFaults) {
    RunResult run = wholeRun();
    if (isFailure(run) || run.outcome() instanceof RunOutcome.Inconclusive) {
      return result(run, run.outcome());
    }
    List<TraceEvent> events = events(run);
    long endMicros = matcher.expectedMicros(saved.events().size() - 1);
    RunOutcome outcome = new RunOutcome.Passed();
    if (missedAllFaults) {
      outcome = misfit("faults");
    } else if (hasCrash(saved.events()) && !hasCrash(events)) {
      outcome = misfit("crash");
    } else if (run.isTruncated() && events.getLast().timeMicros() < endMicros) {
      outcome = misfit("long", maxEvents);
    }
    // This result is built first, because `failureAfterHealing` may change `replay`.
    SavedTestResult result = result(run, outcome);
    return failureAfterHealing(
            Math.max(endMicros, events.get(Math.min(settled, events.size() - 1)).timeMicros()) + 1)
        .orElse(result);
  }

  /// Repeats the run with faults that stop at `micros`, and returns its result if it does not pass.
  /// In a panel the faults never stop, so liveness is not checked there. This extra run applies
  /// only if the exercise permits message loss, which covers everything that a learner can do in a
  /// panel.
  private Optional<SavedTestResult> failureAfterHealing(long micros) {
    FaultPlan faults = replay.plan().faults();
    if (faults.heals()
        || !(engine instanceof CustomEngine it && it.description().permits(FaultKind.LOSS))) {
      return Optional.empty();
    }
    replay =
        new ReplayableRun(
            replay.role(),
            replay.family(),
            replay
                .plan()
                .with(new FaultPlan(faults.network(), faults.faults(), micros, micros + 1)),
            replay.draws());
    return Optional.of(wholeRun())
        .filter(run -> isFailure(run) || run.outcome() instanceof RunOutcome.Inconclusive)
        .map(run -> result(run, run.outcome()));
  }

  /// Whether `run` fails the test. An exceeded performance budget counts only in the cluster and
  /// the scenario that the budget was set for.
  private boolean isFailure(RunResult run) {
    return run.outcome() instanceof RunOutcome.Broken it
        ? it.kind() != Property.Kind.QUALITY
            || (mapping.isSameCluster()
                && replay.plan().faults().heals() == saved.replay().plan().faults().heals())
        : run.outcome() instanceof RunOutcome.Stopped;
  }

  private RunOutcome misplaced(int index) {
    int message = ActionPlacer.messageOf(saved.actions().get(index));
    if (message < 0) {
      return misfit("action", index + 1);
    }
    TraceEvent send = saved.events().get(message);
    return misfit(
        "message",
        index + 1,
        send.type(),
        saved.nodes().get(send.node()),
        saved.nodes().get(send.peer()));
  }

  /// The outcome of a test that no longer fits the code or the exercise. Its text has the key
  /// `tests.misfit.REASON`.
  public static RunOutcome misfit(String reason, Object... arguments) {
    return new RunOutcome.Inconclusive(Sentence.of("tests.misfit." + reason, arguments));
  }

  private RunResult wholeRun() {
    return simulate(replay.plan().faults().heals() ? Integer.MAX_VALUE : maxEvents);
  }

  private RunResult simulate(int limit) {
    return simulator.apply(replay.spec().with(actions), limit);
  }

  private SavedTestResult result(RunResult run, RunOutcome outcome) {
    // If the run was cut off, the panel shows it only up to the last request or action.
    long lastRequest =
        replay.plan().operations().stream().mapToLong(Operation::atMicros).max().orElse(0);
    int shown =
        run.isTruncated()
            ? Math.max(
                settled,
                (int) events(run).stream().filter(it -> it.timeMicros() <= lastRequest).count())
            : events(run).size();
    return new SavedTestResult(
        outcome, replay.encode(), SavedRun.token(actions), shown, missedFaults);
  }

  private static List<TraceEvent> events(RunResult run) {
    return Optional.ofNullable(run.trace()).map(Trace::events).orElse(List.of());
  }

  private static boolean hasCrash(List<TraceEvent> events) {
    return events.stream().anyMatch(it -> it.kind() == TraceEvent.Kind.CRASH);
  }
}
