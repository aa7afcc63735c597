package dev.faultline.sim.scheduler;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.Check;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Marks;
import dev.faultline.sim.Monitor;
import dev.faultline.sim.NodeSpec;
import dev.faultline.sim.Operation;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.metering.StrategyAbortError;
import dev.faultline.sim.network.MessageFateSampler;
import dev.faultline.sim.network.SimulatedNetwork;
import dev.faultline.sim.value.PayloadValues;
import dev.faultline.sim.value.RecordAccessor;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One run of a few nodes in virtual time, on the calling thread.
///
/// The run is fully determined by the plan, the seed and the programs. Single use: add requests
/// with {@link #client}, then call {@link #run()}.
public final class Simulation implements Marks {

  private final FaultPlan plan;
  private final Monitor monitor;
  private final EventRecorder recorder;
  final ScheduledEvents queue = new ScheduledEvents();
  final RunResourceCounter resources = new RunResourceCounter();
  final LiveCluster live = new LiveCluster(this);
  final ProcessFaults processes = new ProcessFaults(this);
  final SimulatedNetwork network;
  final FaultScheduler faults;
  private final SimulatedNode[] nodes;
  private final ValueSnapshotter snapshotter = new ValueSnapshotter();
  FaultPolicy policy = FaultPolicy.NONE;
  private long nowMicros;
  private int crashes;
  private int manualCrashes;
  private int maxEvents = Integer.MAX_VALUE;
  private @Nullable ManualActionExecutor manualActions;
  private @Nullable StrategyFailure failure;
  private boolean ranOutGradually;

  /// @param source the source of all randomness
  /// @param recorded whether events are kept
  public Simulation(
      List<NodeSpec> specs,
      FaultPlan plan,
      RandomSource source,
      Monitor monitor,
      boolean recorded) {
    this(specs, plan, source, monitor, new EventRecorder(recorded, null));
  }

  /// A run that reports its events to `recorder`.
  Simulation(
      List<NodeSpec> specs,
      FaultPlan plan,
      RandomSource source,
      Monitor monitor,
      EventRecorder recorder) {
    this.plan = plan;
    this.monitor = monitor;
    this.recorder = recorder;
    nodes = new SimulatedNode[specs.size()];
    for (int i = 0; i < nodes.length; i++) {
      nodes[i] = new SimulatedNode(this, specs.get(i), i, source);
    }
    faults = new FaultScheduler(plan, nodes, this);
    MessageFateSampler sampler =
        new MessageFateSampler(plan.network(), nodes.length * nodes.length, source);
    network =
        new SimulatedNetwork(
            plan.network(), nodes.length, faults.messageFaults(), faults.linkFaults(), sampler);
  }

  /// Sets the manual actions to apply during the run.
  ///
  /// @param requests converts an operation to its request payload
  void setManualActions(List<ManualAction> actions, Function<Operation, Payload> requests) {
    var kernel = new ManualActionExecutor.Kernel(recorder, queue, resources, network);
    manualActions = new ManualActionExecutor(this, kernel, actions, requests);
  }

  /// Limits the run to `events` events.
  void endAfter(int events) {
    maxEvents = events;
  }

  /// Schedules a client request at `node`, as a message to itself that cannot be lost.
  public void client(long atMicros, int node, Payload request) {
    queue
        .add(atMicros, TraceEvent.Kind.CLIENT)
        .at(node, node, ScheduledEvents.Entry.ANY_INCARNATION)
        .with(request, -1);
  }

  /// Runs until no events remain, time is up, the monitor ends the run, or the strategy is stopped.
  public void run() {
    for (int i = 0; i < nodes.length && failure == null; i++) {
      processes.start(i);
    }
    while (failure == null && !monitor.isOver() && recorder.count() < maxEvents) {
      if (manualActions != null && manualActions.isDue(recorder.count())) {
        manualActions.applyNext();
        continue;
      }
      if (queue.isEmpty()) {
        break;
      }
      nowMicros = queue.nextMicros();
      if (nowMicros > plan.endMicros() && !monitor.allowsOvertime(nowMicros - plan.endMicros())) {
        break;
      }
      dispatch(queue.take());
    }
  }

  @Override
  public int mark(TraceEvent.Kind kind, int node, String text) {
    return recorder.add(nowMicros, kind, node, -1, -1, text, SeededRandom.mix(text.hashCode()));
  }

  @Override
  public void attach(int event, Payload value) {
    recorder.attach(event, value);
  }

  @Override
  public long nowMicros() {
    return nowMicros;
  }

  @Override
  public void latency(long micros) {
    recorder.latency(micros);
  }

  @Override
  public int eventCount() {
    return recorder.count();
  }

  /// The running digest.
  public long digest() {
    return recorder.digest();
  }

  /// The recorded events.
  public List<TraceEvent> events() {
    return recorder.events();
  }

  /// Why the strategy under test was stopped, or null.
  public @Nullable StrategyFailure stop() {
    return failure;
  }

  /// Whether the run as a whole used up a budget, rather than the callback that was stopped.
  boolean ranOutGradually() {
    return ranOutGradually;
  }

  /// The number of due crashes that did not happen, for example because a program swallowed the
  /// signal. Such a run is inconclusive.
  public int crashesMissed() {
    return faults.crashesDue() + manualCrashes - crashes;
  }

  /// Whether it ended because of {@link #endAfter}.
  boolean isTruncated() {
    return recorder.count() >= maxEvents;
  }

  /// Indexes of the manual actions that could not be applied.
  List<Integer> skippedActions() {
    return manualActions == null ? List.of() : manualActions.skippedActions();
  }

  SimulatedNode node(int index) {
    return nodes[index];
  }

  int nodeCount() {
    return nodes.length;
  }

  Monitor monitor() {
    return monitor;
  }

  void send(SimulatedNode from, NodeId to, Payload message) {
    if (to == null || to.index() >= nodes.length) {
      String last = "n" + (nodes.length - 1);
      throw new ApiMisuseException(
          "no-node", "send: there is no node " + to + "; nodes are n0 to " + last, to, last);
    }
    Payload sent = snapshotter.snapshot(from, message);
    RecordAccessor accessor = snapshotter.accessor();
    int event = record(TraceEvent.Kind.SEND, from, to.index(), sent, snapshotter.digest());
    monitor.sent(event, from.index(), from.incarnation(), to.index(), sent);
    if (manualActions != null) {
      manualActions.onSent(event, from.index(), to.index(), sent);
    }
    long arrival = network.arrival(nowMicros, from.index(), to.index(), accessor.typeName());
    if (arrival == SimulatedNetwork.LOST) {
      recorder.add(nowMicros, TraceEvent.Kind.LOSE, to.index(), from.index(), event, sent, 0);
    } else {
      deliverAt(arrival, from, to, event, sent);
    }
    long second = network.duplicateArrival(nowMicros);
    if (second != SimulatedNetwork.LOST) {
      recorder.add(nowMicros, TraceEvent.Kind.DUPLICATE, from.index(), to.index(), event, sent, 0);
      deliverAt(second, from, to, event, accessor.isCopied() ? PayloadValues.copy(sent) : sent);
    }
  }

  void setTimer(SimulatedNode node, long delayMicros, Payload tag) {
    if (delayMicros < 0) {
      throw new ApiMisuseException(
          "negative-delay",
          "setTimer: a delay of " + delayMicros + " us is negative; use 0 for at once",
          delayMicros);
    }
    Payload snapshot = snapshotter.snapshot(node, tag);
    resources.timerSet(node);
    int event = record(TraceEvent.Kind.SET_TIMER, node, -1, snapshot, snapshotter.digest());
    long at = nowMicros + Math.min(delayMicros, plan.endMicros() + monitor.overtimeMicros() + 1);
    queue
        .add(at, TraceEvent.Kind.TIMER)
        .at(node.index(), -1, node.incarnation())
        .with(snapshot, event);
  }

  int record(
      TraceEvent.Kind kind, SimulatedNode node, int peer, @Nullable Object content, long digest) {
    if (recorder.count() >= RunLimits.MAX_EVENTS && node.spec().underTest()) {
      throw StrategyAbortError.EVENTS;
    }
    return recorder.add(nowMicros, kind, node.index(), peer, -1, content, digest);
  }

  ValueSnapshotter snapshotter() {
    return snapshotter;
  }

  /// Schedules a copy of a message to arrive at `micros`.
  void scheduleDelivery(long micros, int message, int from, int to, Payload content) {
    queue
        .add(micros, TraceEvent.Kind.DELIVER)
        .at(to, from, ScheduledEvents.Entry.ANY_INCARNATION)
        .with(content, message);
  }

  /// Duplicates a message, with the minimum latency.
  void duplicate(int message, int from, int to, Payload content) {
    recorder.add(nowMicros, TraceEvent.Kind.DUPLICATE, from, to, message, content, 0);
    long arrival = nowMicros + plan.network().minDelayMicros();
    deliverAt(arrival, nodes[from], nodes[to].self(), message, snapshotter.copy(content));
  }

  void crashManually(int node) {
    manualCrashes++;
    crash(nodes[node], FaultScheduler.Outage.UNTIL_HEALED);
  }

  private void deliverAt(long micros, SimulatedNode from, NodeId to, int event, Payload message) {
    resources.messageSent(from);
    scheduleDelivery(micros, event, from.index(), to.index(), message);
  }

  void dispatch(ScheduledEvents.Entry entry) {
    if (processes.defer(entry)) {
      return;
    }
    SimulatedNode node = nodes[entry.node];
    Payload payload = entry.payload;
    int cause = entry.cause;
    switch (entry.kind) {
      case DELIVER -> deliver(node, entry.peer, cause, payload, /* isManual= */ false);
      case TIMER -> timer(node, entry.incarnation, cause, payload);
      case CLIENT -> request(node, payload);
      case CRASH -> crashAsPlanned(node, payload);
      case RESTART -> restart(node, entry.incarnation, cause);
      case HEAL -> heal();
      case AIM -> ((LiveCluster.Task) Objects.requireNonNull(payload)).action().run();
      default -> throw Check.failed(entry.kind + " cannot be planned");
    }
  }

  /// @param isManual whether partitions are ignored
  void deliver(
      SimulatedNode node, int from, int cause, @Nullable Payload message, boolean isManual) {
    resources.messageDone();
    boolean isCut = !isManual && network.isCut(nowMicros, from, node.index());
    boolean arrives = node.program() != null && !isCut;
    TraceEvent.Kind kind = arrives ? TraceEvent.Kind.DELIVER : TraceEvent.Kind.LOSE;
    recorder.add(nowMicros, kind, node.index(), from, cause, message, 0);
    if (arrives) {
      call(node, TraceEvent.Kind.DELIVER, nodes[from].self(), message);
    }
  }

  private void timer(SimulatedNode node, int incarnation, int cause, @Nullable Payload tag) {
    resources.timerDone();
    if (node.program() != null && incarnation == node.incarnation()) {
      recorder.add(nowMicros, TraceEvent.Kind.TIMER, node.index(), -1, cause, tag, 0);
      call(node, TraceEvent.Kind.TIMER, node.self(), tag);
    }
  }

  void request(SimulatedNode node, @Nullable Payload request) {
    if (node.program() != null) {
      Payload snapshot = snapshotter.snapshot(node, request);
      record(TraceEvent.Kind.CLIENT, node, -1, snapshot, snapshotter.digest());
      call(node, TraceEvent.Kind.CLIENT, node.self(), snapshot);
    }
  }

  void start(SimulatedNode node, TraceEvent.Kind kind, int cause) {
    recorder.add(nowMicros, kind, node.index(), -1, cause, null, 0);
    call(node, kind, node.self(), null);
  }

  void crashAsPlanned(SimulatedNode node, @Nullable Payload outage) {
    if (node.program() != null
        && outage instanceof FaultScheduler.Outage(long downMicros)
        && policy.mayCrash(node.index())) {
      faults.crashArmed();
      crash(node, downMicros);
    }
  }

  private void crash(SimulatedNode node, long downMicros) {
    crashes++;
    String survivors = node.crash();
    int event = record(TraceEvent.Kind.CRASH, node, -1, survivors, 0);
    monitor.crashed(node.index(), !survivors.isEmpty() && !survivors.equals(TraceEvent.TORN));
    processes.resume(node.index());
    live.changesAt(nowMicros);
    if (downMicros < FaultScheduler.Outage.UNTIL_HEALED) {
      long at = nowMicros + downMicros;
      int incarnation = node.incarnation();
      queue.add(at, TraceEvent.Kind.RESTART).at(node.index(), -1, incarnation).with(null, event);
    }
  }

  void restart(SimulatedNode node, int incarnation, int cause) {
    if (failure == null
        && node.program() == null
        && incarnation == node.incarnation()
        && processes.mayRestart(node.index())) {
      live.changesAt(nowMicros);
      start(node, TraceEvent.Kind.RESTART, cause);
    }
  }

  private void heal() {
    recorder.add(nowMicros, TraceEvent.Kind.HEAL, 0, -1, -1, null, 0);
    network.heal();
    live.changesAt(nowMicros);
    for (SimulatedNode node : nodes) {
      node.crashPoints().heal();
      processes.resume(node.index());
      restart(node, node.incarnation(), -1);
    }
  }

  /// Runs a callback of `node`, and turns what it throws into a crash or a stop.
  private void call(
      SimulatedNode node, TraceEvent.Kind kind, NodeId from, @Nullable Payload payload) {
    resources.callbackBegins(nowMicros);
    boolean nearlySpent = Meter.isNearlySpent() || recorder.count() > RunLimits.MAX_EVENTS / 10 * 9;
    try {
      node.call(kind, from, payload);
    } catch (StrategyAbortError signal) {
      if (signal == StrategyAbortError.CRASH) {
        crash(node, node.crashPoints().downMicros());
      } else {
        failure = StrategyFailure.of(node, signal, recorder.count() - 1);
        ranOutGradually = nearlySpent && signal.isRunBudget();
      }
    } catch (Exception | Error thrown) {
      // Generic code can throw a checked exception that no signature allows.
      if (!node.spec().underTest() || thrown instanceof Check.Failed) {
        throw thrown;
      }
      failure = StrategyFailure.of(node, thrown, recorder.count() - 1);
    }
  }
}
