package dev.faultline.sim.scheduler;

import dev.faultline.sim.Broken;
import dev.faultline.sim.Cluster;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Evidence;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NodeSpec;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Property;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceExcerpt;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.metering.PrintMeter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs a cluster once. It sets up a [Simulation] with the plan's requests and faults, runs it, and
/// derives the outcome from the cluster's monitor and from any failure of the strategy.
final class ClusterRunner {

  /// A run counts as stalled after 1/n of the time allowed for progress.
  private static final int STALLED_AFTER_ONE_IN = 10;

  private final Engine engine;
  private final RunSpec spec;
  private final Cluster cluster;
  private final RunOptions options;
  private final Simulation simulation;

  /// The deadline that the complete run missed; 0 if there is none, or its monitor names none.
  private long missedDeadlineMicros;

  ClusterRunner(Engine engine, RunSpec spec, Cluster cluster, RunOptions options) {
    this.engine = engine;
    this.spec = spec;
    this.cluster = cluster;
    this.options = options;
    simulation =
        new Simulation(
            cluster.nodes(),
            spec.plan().faults(),
            spec.chance(),
            cluster.monitor(),
            new EventRecorder(options.recorded(), options.listener()));
  }

  RunResult run(FaultPolicy policy) {
    Meter.begin(options.stepBudget());
    PrintMeter.beginRun(options.recorded());
    Meter.pause();
    cluster.begin(simulation);
    simulation.policy = policy;
    policy.begin(simulation.live);
    for (Operation operation : spec.plan().operations()) {
      simulation.client(operation.atMicros(), operation.node(), cluster.request(operation));
    }
    if (!spec.actions().isEmpty()) {
      simulation.setManualActions(spec.actions(), cluster::request);
    }
    if (options.listener() instanceof FaultInjectingRunListener listener) {
      listener.begin(new FaultControls(simulation, cluster::request));
    }
    if (options.renewsBudget()) {
      simulation.resources.setRenewal(
          new StepBudgetRenewal(options.stepBudget(), spec.plan().faults().healMicros()));
    }
    simulation.endAfter(options.maxEvents());
    simulation.run();
    RunOutcome outcome = outcome();
    return new RunResult(
        outcome,
        simulation.digest(),
        simulation.eventCount(),
        Meter.used(),
        spec.plan().faults().faults().size(),
        simulation.faults.armed(),
        options.recorded() ? trace(outcome) : null,
        simulation.skippedActions(),
        simulation.isTruncated(),
        simulation.stop() == null ? cluster.monitor().measurements() : List.of());
  }

  private RunOutcome outcome() {
    if (simulation.crashesMissed() > 0) {
      return new RunOutcome.Inconclusive(Sentence.of("inconclusive.fault"));
    }
    StrategyFailure failure = simulation.stop();
    if (failure != null) {
      Broken stalled = stalled();
      return stalled == null
          ? new RunOutcome.Stopped(
              failure.reason(), failure.handler(), failure.event(), failure.message())
          : outcome(stalled);
    }
    cluster.monitor().finishSafetyChecks();
    @Nullable Broken violation = cluster.monitor().broken();
    if (violation == null && spec.plan().faults().heals() && !simulation.isTruncated()) {
      // Liveness and quality are checked only if the faults have stopped and the run is complete.
      violation = cluster.monitor().atEnd();
      if (violation != null && isVoidedByManualActions(violation.property())) {
        violation = null;
      }
      if (violation != null && violation.property().kind() == Property.Kind.LIVENESS) {
        missedDeadlineMicros = cluster.monitor().missedDeadlineMicros();
      }
    }
    Sentence reason = cluster.monitor().undecided();
    if (violation == null && reason != null) {
      return new RunOutcome.Inconclusive(reason);
    }
    return violation == null ? new RunOutcome.Passed() : outcome(violation);
  }

  private RunOutcome outcome(Broken violation) {
    int event =
        violation.event() == Broken.NOW
            ? simulation.mark(TraceEvent.Kind.BREAK, violation.node(), "")
            : violation.event();
    return violation.outcome(event);
  }

  /// A run that makes no progress goes on until its deadline, and can use up its budget first. The
  /// missing progress is then the fault to report. Null if the strategy was stopped otherwise.
  private @Nullable Broken stalled() {
    FaultPlan faults = spec.plan().faults();
    if (!simulation.ranOutGradually() || !faults.heals() || cluster.monitor().broken() != null) {
      return null;
    }
    long quietFromMicros =
        spec.plan().operations().stream()
            .mapToLong(Operation::atMicros)
            .reduce(faults.healMicros(), Math::max);
    long waitedMicros = simulation.nowMicros() - quietFromMicros;
    long allowedMicros = faults.endMicros() - quietFromMicros;
    return waitedMicros > 0 && waitedMicros >= allowedMicros / STALLED_AFTER_ONE_IN
        ? cluster.monitor().stalled(waitedMicros)
        : null;
  }

  /// Whether `property` is a quality metric, which is meaningless after manual actions.
  private boolean isVoidedByManualActions(Property property) {
    return property.kind() == Property.Kind.QUALITY && !spec.actions().isEmpty();
  }

  private Evidence evidence(RunOutcome outcome) {
    if (!(outcome instanceof RunOutcome.Broken violation)) {
      return Evidence.NONE;
    }
    Evidence cited = cluster.monitor().evidence();
    return new Evidence(cited.events(), cited.calls(), violation.kind() == Property.Kind.LIVENESS);
  }

  private Trace trace(RunOutcome outcome) {
    Trace trace =
        new Trace(
            Trace.FORMAT,
            engine.name(),
            engine.version(),
            spec.role(),
            spec.family(),
            cluster.nodes().stream().map(NodeSpec::name).toList(),
            events(),
            simulation.digest(),
            evidence(outcome));
    int kept = trace.events().size();
    return kept < simulation.eventCount()
        ? TraceExcerpt.of(trace, kept, simulation.eventCount(), List.of())
        : trace;
  }

  /// The recorded events, with the mark of a missed deadline at that deadline. A run stops sooner
  /// if nothing is left to happen, or later if its next event is far off. The digest keeps the time
  /// at which it stopped, so that it still matches that of a stored run.
  private List<TraceEvent> events() {
    List<TraceEvent> recorded = simulation.events();
    if (missedDeadlineMicros == 0
        || recorded.size() < 2
        || recorded.getLast().kind() != TraceEvent.Kind.BREAK) {
      return recorded;
    }
    List<TraceEvent> events = new ArrayList<>(recorded);
    TraceEvent mark = events.removeLast();
    long micros = Math.max(missedDeadlineMicros, events.getLast().timeMicros());
    events.add(
        new TraceEvent(
            micros,
            mark.kind(),
            mark.node(),
            mark.peer(),
            mark.cause(),
            mark.type(),
            mark.content()));
    return events;
  }
}
