package dev.faultline.runner.debug;

import dev.faultline.api.Payload;
import dev.faultline.sim.RunListener;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.TraceEvent;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Records a range of a run's calls as [ObservedCall]s. A [CallRecorder] drives it.
public final class EffectRecorder {
  private static final int MAX_API_CALLS = 150;

  private final ValueRenderer renderer;
  private final NodeStateReader state;
  private final int from;
  private final int until;
  private final int mutation;
  private final List<ObservedCall> calls = new ArrayList<>();
  private final IdentityHashMap<Object, Map<String, String>> knownFields = new IdentityHashMap<>();
  private final Set<Integer> lines = new LinkedHashSet<>();
  private final Set<String> used = new LinkedHashSet<>();
  private final List<String> reads = new ArrayList<>();
  private final List<String> actions = new ArrayList<>();
  private ObservedCall.@Nullable Input open;
  private TraceEvent.Kind trigger = TraceEvent.Kind.START;
  private int event;

  /// Records the calls in `[from, until)`, and applies `mutation` during them.
  ///
  /// @param isWanted selects the fields to record, by their paths
  public EffectRecorder(
      ValueRenderer renderer, Predicate<String> isWanted, int from, int until, int mutation) {
    this.state = new NodeStateReader(renderer, isWanted);
    this.renderer = renderer;
    this.from = from;
    this.until = until;
    this.mutation = mutation;
  }

  /// Calls `run` with an observed `strategy` and the listener that the run must have.
  public RunResult observe(Strategy strategy, BiFunction<Strategy, RunListener, RunResult> run) {
    CallRecorder recorder = new CallRecorder(new CallWindow(0, 0, 0), renderer, () -> "");
    recorder.effects = this;
    return MutationSwitch.with(
        MutationSwitch.NONE, () -> recorder.observe(strategy, it -> run.apply(it, recorder)));
  }

  public List<ObservedCall> calls() {
    return List.copyOf(calls);
  }

  void onTrigger(TraceEvent.Kind kind, int index) {
    trigger = kind;
    event = index;
  }

  boolean includes(int call) {
    return from <= call && call < until;
  }

  void begin(int index, int node, String method, @Nullable Object instance) {
    Map<String, String> fields =
        instance == null ? Map.of() : knownFields.computeIfAbsent(instance, state::fields);
    open =
        new ObservedCall.Input(
            index,
            event,
            trigger,
            node,
            method.startsWith("lambda$") ? "lambda" : method,
            new ArrayList<>(),
            fields);
    lines.clear();
    used.clear();
    reads.clear();
    actions.clear();
    MutationSwitch.REACHED.clear();
    MutationSwitch.active = mutation;
  }

  void argument(@Nullable Object value) {
    if (open != null) {
      open.arguments().add(renderer.value(value));
    }
  }

  void line(int location) {
    if (open != null) {
      lines.add(location);
    }
  }

  void access(String field) {
    if (open != null) {
      used.add(field);
    }
  }

  void element(Object array, int index) {
    if (open != null && state.watches(array) && 0 <= index && index < Array.getLength(array)) {
      state.lookup(array, "[" + index + "]", Array.get(array, index));
    }
  }

  void lookup(@Nullable Object result, String method, Object[] operands) {
    if (open != null && state.watches(operands[0])) {
      state.lookup(operands[0], "." + text(method, operands, renderer), result);
    }
  }

  /// @param operands the receiver, followed by the arguments
  void apiCall(@Nullable Object result, String method, Object[] operands, boolean isRead) {
    if (open == null || isFull() || renderer.isOwn(operands[0]) || operands[0] instanceof Payload) {
      return;
    }
    String call = text(method, operands, renderer);
    if (!isRead) {
      actions.add(call);
      return;
    }
    String value = renderer.value(result);
    String read = call + " → " + value;
    // A getter such as `disk()` tells the reader nothing.
    if ((operands.length > 1 || !ValueRenderer.isOpaque(value)) && !reads.contains(read)) {
      reads.add(read);
    }
  }

  static String text(String method, Object[] operands, ValueRenderer renderer) {
    StringJoiner call = new StringJoiner(", ", method + "(", ")");
    for (int i = 1; i < operands.length; i++) {
      call.add(renderer.value(operands[i]));
    }
    return call.toString();
  }

  void end(RecordedCall.Ending ending, @Nullable Object result, @Nullable Object instance) {
    ObservedCall.Input input = open;
    if (input == null) {
      return;
    }
    open = null;
    MutationSwitch.active = MutationSwitch.NONE;
    switch (ending) {
      case RETURNED -> actions.add("return " + renderer.value(result));
      case THREW -> actions.add("throw " + renderer.value(result));
      case COMPLETED, INTERRUPTED -> {}
    }
    Map<String, String> after = instance == null ? Map.of() : state.fields(instance);
    knownFields.put(instance, after);
    calls.add(
        new ObservedCall(
            input,
            List.copyOf(lines),
            List.copyOf(reads),
            List.copyOf(actions),
            after,
            Set.copyOf(used),
            state.takeLookups(),
            (BitSet) MutationSwitch.REACHED.clone(),
            ending != RecordedCall.Ending.INTERRUPTED
                && !isFull()
                && !after.containsKey(ValueRenderer.OMITTED)));
  }

  private boolean isFull() {
    return reads.size() + actions.size() >= MAX_API_CALLS;
  }
}
