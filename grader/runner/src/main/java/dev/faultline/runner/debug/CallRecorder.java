package dev.faultline.runner.debug;

import dev.faultline.api.Payload;
import dev.faultline.custom.api.Node;
import dev.faultline.custom.api.RoleFactory;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowListener;
import dev.faultline.sim.metering.NodeStatics;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Observes one replay: it notes the position of every call into the strategy, and records those in
/// its window. It knows no role, since a call is whatever enters the strategy's classes from
/// outside.
///
/// The inserted [DebugProbes] call the package-private methods here. A *location* is a source line
/// and its file as one number, and an event's *origin* is the location that caused it. An
/// *overview* window also records field accesses and API calls. `effects` is set only while quiz
/// questions are generated, and then gets the same notifications.
public final class CallRecorder extends RunRecorder implements FlowListener {

  private static final int MAX_ORIGINS = 200;
  private static final int MAX_ARGUMENTS = 12;
  private static final int MAX_ACCESSES = 100;
  private static final int MAX_NAME = 100;
  private static final int MAX_API_CALLS = 12;

  private final Supplier<String> output;
  private final IncidentDetector incidents;
  private final LongStream.Builder positions = LongStream.builder();

  /// The instance of the strategy that each node called last.
  private final Map<Integer, Object> instances = new TreeMap<>();

  /// A traffic simulation has no nodes, so its instances are numbered in their place.
  private final IdentityHashMap<Object, Integer> flowInstances = new IdentityHashMap<>();

  private final Map<Integer, @Nullable Object> statics = new TreeMap<>();
  private final LocalVariableStack locals = new LocalVariableStack();
  private final BitSet executed = new BitSet();
  private @Nullable Flow flow;
  private @Nullable Class<?> strategyType;

  /// The call that is in progress; null between calls and outside the window.
  private @Nullable OpenCall open;

  private Map<Integer, Integer> origins = new TreeMap<>();
  private int callCount;
  private int lastEvent = -1;
  private int node;

  /// The number of the strategy's methods that are active. Only the outermost counts as a call.
  private int depth;

  /// The location of the strategy's latest method call or `return`; 0 if there is none.
  private int callSite;

  /// Whether the trace already shows what the latest call site did. Setting a timer does not count,
  /// because the trace lacks its delay.
  private boolean isTraced;

  private record OpenCall(
      long position,
      String method,
      List<String> arguments,
      List<Integer> lines,
      Map<String, Integer> reads,
      Map<String, Integer> writes,
      List<String> apiCalls) {}

  /// @param output takes what the strategy has printed since it was last called
  public CallRecorder(CallWindow window, ValueRenderer renderer, Supplier<String> output) {
    super(window, renderer);
    this.output = output;
    incidents = new IncidentDetector(renderer);
    renderer.showsListEnds = window.isOverview();
  }

  @Override
  Strategy observed(Strategy strategy) {
    return () -> create(strategy);
  }

  @Override
  LocalVariableStack locals() {
    return locals;
  }

  @Override
  public long[] positions() {
    return positions.build().toArray();
  }

  @Override
  public void begin(Flow started) {
    flow = started;
  }

  @Override
  public void onEvent(TraceEvent.Kind kind, int at, int peer, int cause, @Nullable Object content) {
    lastEvent++;
    switch (kind) {
      case START, RESTART, DELIVER, TIMER, CLIENT -> {
        if (depth == 0) {
          node = at;
          callSite = 0;
          if (effects != null) {
            effects.onTrigger(kind, lastEvent);
          }
        }
      }
      case SEND, SET_TIMER, WRITE, SYNC, LOG, DECIDE, EXECUTE, COMPLETE -> {
        isTraced |=
            kind == TraceEvent.Kind.SEND
                || kind == TraceEvent.Kind.WRITE
                || kind == TraceEvent.Kind.SYNC
                || kind == TraceEvent.Kind.DECIDE;
        if (callSite != 0 && window.includes(callCount - 1) && origins.size() < MAX_ORIGINS) {
          origins.put(lastEvent, callSite);
        }
      }
      case CRASH, LOSE, DUPLICATE -> {
        if (effects != null) {
          effects.onFault(kind);
        }
      }
      default -> {
        // Faults do not come from the strategy.
      }
    }
  }

  /// A constructor cannot have the probes of a method, so its call is recorded here.
  private Object create(Strategy strategy) {
    enter(null, "new");
    try {
      Object instance = strategy.create();
      strategyType = instance.getClass();
      select(instance);
      exit(RecordedCall.Ending.COMPLETED, null);
      return instance;
    } catch (RuntimeException | Error thrown) {
      DebugProbes.threw(thrown);
      throw thrown;
    }
  }

  private void select(Object instance) {
    if (flow != null) {
      node =
          flowInstances.computeIfAbsent(
              instance, _ -> flowInstances.size() % CallRecording.MAX_NODES);
    }
    if (instances.size() < CallRecording.MAX_NODES || instances.containsKey(node)) {
      instances.put(node, instance);
      statics.put(node, NodeStatics.current());
    }
  }

  /// Whether the object runs a node in place of the strategy, which only creates it.
  private boolean isRole(Object object) {
    return object instanceof Node
        && strategyType != null
        && RoleFactory.class.isAssignableFrom(strategyType);
  }

  @Override
  void enter(@Nullable Object receiver, String method) {
    locals.enter(method);
    if (depth++ > 0) {
      return;
    }
    boolean isStrategy =
        receiver != null && (receiver.getClass() == strategyType || isRole(receiver));
    if (receiver != null && isStrategy) {
      select(receiver);
    }
    long position = flow == null ? Math.max(0, lastEvent) : flow.nowMicros();
    positions.add(position);
    if (effects != null && effects.includes(callCount)) {
      String target =
          receiver == null || isStrategy || method.startsWith("lambda$")
              ? ""
              : renderer.value(receiver) + ".";
      effects.begin(callCount, node, target + method, instances.get(node));
    }
    // Every outermost call is counted here, whether or not it is recorded.
    if (window.includes(callCount++)) {
      if (window.isEmpty()) {
        instances.forEach((index, instance) ->
            window.setInitialFields(index, renderer.fields(instance, statics.get(index))));
      }
      String _ = output.get(); // This discards what was printed before the call.
      String target = receiver == null || isStrategy ? "" : renderer.value(receiver) + ".";
      open =
          new OpenCall(
              position,
              target + method,
              new ArrayList<>(),
              new ArrayList<>(),
              new TreeMap<>(),
              new TreeMap<>(),
              new ArrayList<>());
      origins = new TreeMap<>();
      executed.clear();
    }
  }

  @Override
  void argument(@Nullable Object value) {
    if (depth == 1 && effects != null) {
      effects.argument(value);
    }
    if (depth == 1 && open != null && open.arguments().size() < MAX_ARGUMENTS) {
      open.arguments().add(renderer.value(value));
    }
  }

  @Override
  void line(int location) {
    if (effects != null) {
      effects.line(location);
    }
    if (open != null && !executed.get(location)) {
      if (window.isOverview() && depth == 1 && open.lines().isEmpty()) {
        nameScalars(open.arguments(), locals.names());
      }
      executed.set(location);
      open.lines().add(location);
    }
  }

  /// Prefixes plain arguments with their parameters' names, as in `term=3`.
  private static void nameScalars(List<String> arguments, List<String> names) {
    for (int i = 0; i < names.size() && names.size() == arguments.size(); i++) {
      if (!arguments.get(i).endsWith(")") && !ValueRenderer.isOpaque(arguments.get(i))) {
        arguments.set(i, names.get(i) + "=" + arguments.get(i));
      }
    }
  }

  @Override
  void access(String name, boolean isWrite) {
    if (effects != null) {
      effects.access(name, isWrite, locals.location());
    }
    if (open == null || !window.isOverview()) {
      return;
    }
    if (open.reads().size() + open.writes().size() >= MAX_ACCESSES || name.length() > MAX_NAME) {
      open.reads().put(DebugProbes.ANY_FIELD, 0);
    } else if (isWrite) {
      open.writes().put(name, locals.location());
    } else {
      open.reads().putIfAbsent(name, locals.location());
    }
  }

  /// Records an API call that the trace does not show. Calls on the strategy's own objects and on
  /// payloads are skipped, as are repeated reads and getters that return an opaque object.
  @Override
  void apiCall(@Nullable Object result, String method, Object[] operands, boolean isRead) {
    if (effects != null) {
      effects.apiCall(result, method, operands, isRead);
    }
    if (open == null
        || !window.isOverview()
        || isTraced
        || open.apiCalls().size() == MAX_API_CALLS
        || renderer.isOwn(operands[0])
        || operands[0] instanceof Payload) {
      return;
    }
    String value = isRead ? renderer.value(result) : "";
    String call = EffectRecorder.text(method, operands, renderer) + (isRead ? " → " + value : "");
    if ((operands.length > 1 || !ValueRenderer.isOpaque(value))
        && !(isRead && open.apiCalls().contains(call))) {
      open.apiCalls().add(call);
    }
  }

  @Override
  void caught(Throwable thrown) {
    if (open != null && window.isOverview()) {
      incidents.caught(thrown, locals.originOf(thrown));
    }
  }

  @Override
  void compared(@Nullable Object left, @Nullable Object right) {
    if (open != null && window.isOverview()) {
      incidents.compared(left, right, locals.location());
    }
  }

  @Override
  void callSite(int location) {
    isTraced = false;
    if (depth > 0) {
      callSite = location;
    }
  }

  @Override
  void exit(RecordedCall.Ending ending, @Nullable Object result) {
    locals.exit(ending == RecordedCall.Ending.THREW ? result : null);
    if (depth == 1 && result != null && isRole(result)) {
      select(result);
    }
    if (depth == 1 && effects != null) {
      effects.end(node, ending, result, instances.get(node));
    }
    OpenCall call = open;
    if (--depth > 0 || call == null) {
      return;
    }
    open = null;
    // What the engine does with a returned value, such as sending it, belongs to the `return`.
    callSite = ending == RecordedCall.Ending.RETURNED ? callSite : 0;
    boolean hasResult =
        ending == RecordedCall.Ending.RETURNED || ending == RecordedCall.Ending.THREW;
    Object instance = instances.get(node);
    window.add(
        new RecordedCall(
            call.position(),
            node,
            call.method() + "(" + String.join(", ", call.arguments()) + ")",
            ending,
            hasResult ? renderer.value(result) : "",
            call.lines(),
            origins,
            instance == null
                ? Map.of()
                : window.changes(node, renderer.fields(instance, statics.get(node))),
            output.get(),
            ending == RecordedCall.Ending.THREW ? locals.render(renderer) : List.of(),
            new RecordedCall.Details(
                call.reads(), call.writes(), call.apiCalls(), incidents.take())));
  }
}
