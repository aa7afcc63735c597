package dev.faultline.runner.question;

import dev.faultline.runner.debug.EffectRecorder;
import dev.faultline.runner.debug.MutationSwitch;
import dev.faultline.runner.debug.ObservedCall;
import dev.faultline.runner.debug.ValueRenderer;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.replay.Shrinker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Executes the runs that questions come from, and counts their cost.
public final class QuestionRuns {
  private static final int MAX_CALLS = 160;

  /// Of a node with more fields, only those that the run uses are recorded.
  private static final int MANY_FIELDS = 96;

  private static final int MAX_REPLAY_CHARACTERS = 60_000;

  /// This many times more calls are recorded if they come in bursts, as when a monitor probes them.
  private static final int BURST_FACTOR = 8;

  /// The cost of recording a call, in steps.
  private static final int CALL_COST = 300;

  /// A mutant may loop, so it gets this multiple of the steps that the unchanged code took.
  private static final int STEP_FACTOR = 4;

  private static final long MIN_STEPS = 100_000;

  private final Simulate simulator;
  private final Strategy strategy;
  private final ClassLoader loader;
  private final long stepBudget;
  private final Map<List<String>, ValueRenderer> renderers = new LinkedHashMap<>();
  private long cost;

  /// Executes one run.
  public interface Simulate {
    RunResult run(RunSpec spec, Strategy strategy, RunOptions options);
  }

  /// @param loader that of the strategy's classes
  public QuestionRuns(Simulate simulator, Strategy strategy, ClassLoader loader, long stepBudget) {
    this.simulator = simulator;
    this.strategy = strategy;
    this.loader = loader;
    // Testing for mutations costs steps too.
    this.stepBudget = stepBudget * STEP_FACTOR;
  }

  /// See [ValueRenderer#wasAborted].
  public boolean wasAborted() {
    return renderers.values().stream().anyMatch(ValueRenderer::wasAborted);
  }

  /// The work so far, in steps.
  long cost() {
    return cost;
  }

  /// Runs the plan of `scenario` with the random draws of `seed`. Empty if the run is unusable.
  Optional<ObservedRun> observe(ReplayableRun scenario, long seed) {
    RandomSource random = RandomSource.recording(seed);
    run(
        new RunSpec(scenario.role(), scenario.family(), scenario.plan(), random),
        strategy,
        new RunOptions(stepBudget, false, ObservedRun.MAX_EVENTS));
    ReplayableRun recorded =
        new ReplayableRun(
            scenario.role(), scenario.family(), scenario.plan(), random.recordedDraws());
    String encoded = recorded.isEncodable() ? recorded.encode() : "";
    if (encoded.isEmpty() || encoded.length() > MAX_REPLAY_CHARACTERS) {
      return Optional.empty();
    }
    // The debugger gets only the text, so the questions come from that too.
    ReplayableRun replay = ReplayableRun.decode(encoded);
    Trace start = run(replay.spec(), strategy, new RunOptions(stepBudget, true, 1)).trace();
    if (start == null) {
      return Optional.empty();
    }
    ValueRenderer renderer = renderer(start.nodes());
    EffectRecorder recorder =
        new EffectRecorder(renderer, _ -> true, 0, MAX_CALLS, MutationSwitch.NONE);
    RunResult result = record(recorder, replay, stepBudget, ObservedRun.MAX_EVENTS);
    List<ObservedCall> calls = recorder.calls();
    boolean isBurst =
        calls.size() == MAX_CALLS
            && calls.stream().map(it -> it.input().event()).distinct().count() < BURST_FACTOR;
    boolean isLarge = calls.stream().anyMatch(it -> it.after().size() > MANY_FIELDS);
    Predicate<String> isRecorded = isLarge ? usedFields(calls) : _ -> true;
    if (isBurst || isLarge) {
      // Later calls may use other fields.
      int until = isLarge ? MAX_CALLS : BURST_FACTOR * MAX_CALLS;
      recorder = new EffectRecorder(renderer, isRecorded, 0, until, MutationSwitch.NONE);
      record(recorder, replay, stepBudget, ObservedRun.MAX_EVENTS);
    }
    return result.outcome() instanceof RunOutcome.Passed
        ? Optional.of(
            new ObservedRun(replay, encoded, start.nodes(), result, isRecorded, recorder.calls()))
        : Optional.empty();
  }

  private static Predicate<String> usedFields(List<ObservedCall> calls) {
    Set<String> names = new TreeSet<>();
    calls.stream().filter(it -> !it.input().isConstructor()).forEach(it -> names.addAll(it.used()));
    return it -> ObservedCall.isAmong(names, it);
  }

  /// Repeats all of `run` with `mutation`. A small budget is faster, but can itself cause a
  /// failure.
  RunResult mutate(ObservedRun run, int mutation, boolean hasFullBudget) {
    RunOptions options =
        new RunOptions(
            hasFullBudget ? stepBudget : mutantBudget(run), false, ObservedRun.MAX_EVENTS);
    return MutationSwitch.with(mutation, () -> run(run.replay().spec(), strategy, options));
  }

  /// The calls in `[from, until)`, if `mutation` applies only during them.
  List<ObservedCall> mutateCalls(ObservedRun run, int mutation, int from, int until) {
    int lastEvent = run.calls().get(until - 1).input().event();
    EffectRecorder recorder =
        new EffectRecorder(renderer(run.nodes()), run.isRecorded(), from, until, mutation);
    record(recorder, run.replay(), mutantBudget(run), lastEvent + MAX_CALLS);
    return recorder.calls();
  }

  /// What a mutant does in the state in which `call` began. Empty if it does not finish.
  Optional<ObservedCall> mutateCall(ObservedRun run, int mutation, ObservedCall call) {
    int index = call.input().index();
    return call.mutations().get(mutation)
        ? mutateCalls(run, mutation, index, index + 1).stream()
            .filter(ObservedCall::isComplete)
            .findFirst()
        : Optional.of(call);
  }

  private long mutantBudget(ObservedRun run) {
    return Math.min(stepBudget, MIN_STEPS + STEP_FACTOR * run.result().steps());
  }

  private ValueRenderer renderer(List<String> nodes) {
    return renderers.computeIfAbsent(nodes, _ -> new ValueRenderer(loader, nodes));
  }

  private RunResult record(
      EffectRecorder recorder, ReplayableRun replay, long steps, int maxEvents) {
    RunResult result =
        recorder.observe(
            strategy,
            (observed, listener) ->
                run(replay.spec(), observed, new RunOptions(steps, false, maxEvents, listener)));
    cost += (long) CALL_COST * recorder.calls().size();
    return result;
  }

  private RunResult run(RunSpec spec, Strategy code, RunOptions options) {
    RunResult result = simulator.run(spec, code, options);
    cost += Shrinker.cost(result);
    return result;
  }
}
