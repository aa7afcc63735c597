package dev.faultline.custom.run;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.api.Call;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.Broken;
import dev.faultline.sim.Evidence;
import dev.faultline.sim.Marks;
import dev.faultline.sim.Measurement;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Property;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.kit.AbstractMonitor;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.value.PayloadValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Records requests, replies and outputs, applies the spec's checks, and decides when a run is
/// over. Checks run between callbacks, so the spec's code is never on the stack above the
/// learner's.
final class SpecMonitor extends AbstractMonitor {
  private static final int MAX_OUTPUTS_PER_NODE = 10_000;

  /// Liveness is checked this many times within the deadline, so that a run can end early.
  private static final int LIVENESS_CHECKS = 8;

  private final SpecDefinition spec;
  private final RunHistory history;
  private final Deque<HistoryEvent<?>> unchecked = new ArrayDeque<>();
  private final Map<Call, Class<?>> replyTypes = new LinkedHashMap<>();

  /// The trace index of each reply and output, by its history index.
  private final Map<Integer, Integer> traceIndices = new TreeMap<>();

  /// Every event of the history, checked or not, and its position in the trace.
  private final List<HistoryEvent<?>> added = new ArrayList<>();

  private final List<Integer> positions = new ArrayList<>();
  private final int[] callCounts;
  private final int[] outputCounts;
  private final long lastStartMicros;
  private long nextCheckMicros;
  private int shown;
  private @Nullable Marks trace;
  private @Nullable Broken violation;
  private @Nullable StabilityWatch watch;
  private long maxWatchedSteps;
  private boolean hasManyOutputs;

  /// Null until the [StabilityWatch] begins. From then on, only safety and the lasting properties
  /// are checked.
  private @Nullable Settled settled;

  /// The moment at which all liveness properties first held, and any budget exceeded by then. The
  /// run goes on to see whether the *lasting* properties, such as convergence, keep holding.
  private record Settled(long micros, int event, @Nullable Broken exceeded) {}

  /// @param plan ends two deadlines after its last fault and request; waiting requests may start
  ///   during the first
  SpecMonitor(SpecDefinition spec, Plan plan) {
    this.spec = spec;
    history = new RunHistory(spec, plan);
    callCounts = new int[spec.nodes.size()];
    outputCounts = new int[spec.nodes.size()];
    lastStartMicros = plan.faults().endMicros() - spec.deadlineMicros;
    history.deadlineMicros = lastStartMicros - spec.budgets.extensionMicros(plan);
    nextCheckMicros = plan.quietMicros() + spec.deadlineMicros / LIVENESS_CHECKS;
  }

  /// Continues the run under a [StabilityWatch] once its liveness properties hold.
  void watchStability(boolean isFuzzed, long stepBudget) {
    watch = new StabilityWatch(spec.deadlineMicros, isFuzzed, this::isLive);
    // The watch ends at a third of the step budget, because exercise validation rejects a correct
    // solution that needs half of it.
    maxWatchedSteps = stepBudget / 3;
  }

  @Override
  public void begin(Marks recorder) {
    super.begin(recorder);
    trace = recorder;
  }

  @Override
  public long overtimeMicros() {
    return watch == null ? 0 : StabilityWatch.MAX_MICROS;
  }

  /// Records a request; empty if `node` has no such operation, or too little of the run remains to
  /// answer it.
  Optional<Call> request(int node, Payload operation) {
    Optional<OperationType> type = spec.typeOf(node, operation);
    if (type.isEmpty() || nowMicros() > lastStartMicros) {
      return Optional.empty();
    }
    Call call = new Call(new NodeId(node), ++callCounts[node]);
    Class<?> reply = type.get().reply();
    if (reply != null) {
      replyTypes.put(call, reply);
    }
    if (spec.byzantine.contains(node)) {
      return Optional.of(call);
    }
    HistoryEvent<?> event = add(node, operation, null, /* isRequest= */ true);
    if (reply != null) {
      history.pendingCalls.put(call, event);
    }
    history.deadlineMicros = Math.max(history.deadlineMicros, nowMicros() + spec.deadlineMicros);
    nextCheckMicros =
        Math.max(nextCheckMicros, nowMicros() + spec.deadlineMicros / LIVENESS_CHECKS);
    return Optional.of(call);
  }

  /// Notes that a node sends `result`, or throws unless it has the reply type of `call`.
  void checkReply(Call call, Payload result) {
    Class<?> type = replyTypes.get(call);
    if (type == null) {
      throw new ApiMisuseException("no-call", "reply: no such call expects a reply", call.number());
    }
    if (!type.isInstance(result)) {
      throw new ApiMisuseException(
          "reply-type",
          "reply: expected a " + type.getSimpleName(),
          result.getClass().getSimpleName(),
          type.getSimpleName());
    }
    history.sentReplies.add(history.pendingCalls.get(call), result);
  }

  /// Records the first reply to `call`, and returns whether this is it.
  boolean reply(Call call, Payload result) {
    HistoryEvent<?> request = history.pendingCalls.remove(call);
    if (request != null) {
      recordLatency(request.timeMicros());
      traceIndices.put(
          add(call.client().index(), result, request, /* isRequest= */ false).index(),
          attach(
              mark(TraceEvent.Kind.COMPLETE, call.client().index(), PayloadValues.render(result)),
              result));
    }
    return request != null;
  }

  void output(int node, Payload value) {
    if (spec.byzantine.contains(node)) {
      return;
    }
    if (++outputCounts[node] > MAX_OUTPUTS_PER_NODE) {
      throw new ApiMisuseException("outputs", "emit: too many outputs", MAX_OUTPUTS_PER_NODE);
    }
    hasManyOutputs |= outputCounts[node] > MAX_OUTPUTS_PER_NODE / 2;
    String text = PayloadValues.render(value);
    traceIndices.put(
        add(node, value, null, /* isRequest= */ false).index(),
        attach(mark(TraceEvent.Kind.DECIDE, node, text), value));
  }

  private int attach(int event, Payload value) {
    if (trace != null) {
      trace.attach(event, value);
    }
    return event;
  }

  /// Records the send or delivery that is the latest trace event, if a check may see it.
  void observe(Payload message, int from, int to, boolean isDelivery) {
    int node = isDelivery ? to : from;
    if (spec.messages.observes(message) && !spec.byzantine.contains(node)) {
      var transit = new MessageChecks.Transit(SharedValues.copy(message), from, to, isDelivery);
      int index = add(node, transit, null, /* isRequest= */ false).index();
      traceIndices.put(index, lastEvent());
      positions.set(index, lastEvent());
    }
  }

  /// Records displayed state, until the run has had too much of it.
  void show(int node, String text) {
    if (++shown <= MAX_OUTPUTS_PER_NODE) {
      mark(TraceEvent.Kind.EXECUTE, node, text);
    }
  }

  private HistoryEvent<?> add(
      int node, Payload value, @Nullable HistoryEvent<?> request, boolean isRequest) {
    HistoryEvent<?> event =
        new HistoryEvent<>(
            value,
            new NodeId(node),
            added.size(),
            nowMicros(),
            history.crashCounts[node],
            request,
            isRequest);
    unchecked.add(event);
    added.add(event);
    if (watch != null) {
      watch.onChange();
    }
    // The trace event of a request is already recorded; that of a reply or an output comes next.
    positions.add(lastEvent() + (isRequest ? 0 : 1));
    return event;
  }

  @Override
  public void started(int node) {
    if (spec.byzantine.contains(node)) {
      mark(TraceEvent.Kind.EXECUTE, node, TraceEvent.BYZANTINE);
    }
  }

  /// A delivery to an author's node counts as a change, because a check may read that node's state.
  @Override
  public void arrived(int to, int from, Payload message) {
    spec.discovery.onDelivery(from, to);
    if (watch != null && !spec.isLearner(to)) {
      watch.onChange();
    }
  }

  @Override
  public void sent(int event, int from, int incarnation, int to, Payload message) {
    spec.faults.onSend(from);
    spec.budgets.onSend(from, to, message);
    observe(message, from, to, /* isDelivery= */ false);
    if (spec.isLearner(from)) {
      violation = violation == null ? spec.links.check(event, from, to) : violation;
      violation = violation == null ? spec.discovery.check(event, from, to) : violation;
      history.learnerMessages++;
    }
  }

  @Override
  public void crashed(int node, boolean keptUnsynced) {
    checkEvents();
    spec.faults.onCrash(node);
    history.crashCounts[node]++;
    history.pendingCalls.keySet().removeIf(call -> call.client().index() == node);
  }

  private void checkEvents() {
    while (violation == null && !unchecked.isEmpty()) {
      HistoryEvent<?> event = unchecked.remove();
      boolean isMessage = event.value() instanceof MessageChecks.Transit;
      if (event.value() instanceof MessageChecks.Transit it && spec.isLearner(it.from())) {
        spec.caller.creditMessage();
      }
      for (SpecDefinition.EventCheck check : isMessage ? spec.messages.checks : spec.eventChecks) {
        spec.caller.run(() -> check.check().accept(event, history));
        Sentence message = history.takeFailure();
        if (message != null) {
          violation =
              new Broken(
                  check.property(),
                  event.node().index(),
                  traceIndices.getOrDefault(event.index(), Broken.NOW),
                  message);
          return;
        }
      }
      if (!isMessage) {
        history.events.add(event);
        spec.faults.onEvent(event);
      }
    }
  }

  @Override
  public @Nullable Broken broken() {
    checkEvents();
    violation = violation == null && settled == null ? spec.budgets.checkPeaks(history) : violation;
    return spec.byzantine.annotate(violation);
  }

  @Override
  public boolean isOver() {
    if (watch == null) {
      return isFinished();
    }
    if (settled == null) {
      if (!isFinished()) {
        return false;
      }
      if (broken() != null || !isLive()) {
        return true;
      }
      settled = new Settled(nowMicros(), lastEvent(), exceededBudget());
    }
    return broken() != null
        || settled.exceeded != null
        || watch.isOver(
            nowMicros(), history.deadlineMicros, lastEvent() - settled.event, isNearLimit());
  }

  private boolean isNearLimit() {
    return hasManyOutputs
        || Meter.used() > maxWatchedSteps
        || Meter.isNearlySpent()
        || spec.caller.isHalfSpent();
  }

  /// Whether there is a violation, the deadline has passed, or nothing is left to wait for.
  private boolean isFinished() {
    for (int i = 0; i < spec.availability.size() && broken() == null; i++) {
      violation = spec.availability.get(i).check(history.pendingCalls.values());
    }
    if (broken() != null || nowMicros() > history.deadlineMicros) {
      return true;
    }
    if (nowMicros() < nextCheckMicros) {
      return false;
    }
    nextCheckMicros = nowMicros() + spec.deadlineMicros / LIVENESS_CHECKS;
    return history.pendingCalls.isEmpty() && spec.budgets.isFinished(history) && isLive();
  }

  private boolean isLive() {
    boolean isLive = firstFailure(Property.Kind.LIVENESS) == null;
    history.cited.clear();
    return isLive;
  }

  @Override
  public void finishSafetyChecks() {
    if (broken() == null) {
      violation = firstFailure(Property.Kind.SAFETY);
    }
  }

  @Override
  public @Nullable Sentence undecided() {
    return history.undecided;
  }

  @Override
  public @Nullable Broken atEnd() {
    Broken liveness = firstFailure(Property.Kind.LIVENESS);
    if (liveness != null) {
      return spec.byzantine.annotate(liveness);
    }
    return settled == null ? exceededBudget() : settled.exceeded;
  }

  @Override
  public long missedDeadlineMicros() {
    return settled == null ? history.deadlineMicros : 0;
  }

  private @Nullable Broken exceededBudget() {
    Broken budget = spec.budgets.measure(history, traceIndices);
    return budget != null ? budget : firstFailure(Property.Kind.QUALITY);
  }

  @Override
  public Evidence evidence() {
    return history.cited.toEvidence(added, positions);
  }

  @Override
  public List<Measurement> measurements() {
    return spec.budgets.measurements;
  }

  /// Runs the final checks of `kind` that still apply, and returns the first violation, or null.
  private @Nullable Broken firstFailure(Property.Kind kind) {
    for (SpecDefinition.FinalCheck check : spec.finalChecks) {
      if (check.property().kind() == kind
          && (settled == null || kind == Property.Kind.SAFETY || check.isLasting())) {
        spec.caller.run(() -> check.check().accept(history));
        Sentence message = history.takeFailure();
        if (message != null) {
          if (kind == Property.Kind.LIVENESS && message.key().equals("custom.violation")) {
            message = history.withDeadline(message, settled == null ? null : settled.micros);
          }
          int node =
              history.pendingCalls.keySet().stream()
                  .mapToInt(it -> it.client().index())
                  .findFirst()
                  .orElse(0);
          return new Broken(check.property(), node, Broken.NOW, message);
        }
      }
    }
    return null;
  }
}
