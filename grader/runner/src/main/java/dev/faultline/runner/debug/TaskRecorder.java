package dev.faultline.runner.debug;

import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.metering.NodeStatics;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Records a service, whose threads take turns in the middle of their methods. Each event of the
/// run is one [RecordedCall]: the lines that its thread has executed since its previous event, and
/// the variables that it has now. The only node stands for the tables and keys, which the engine
/// passes as each event's content.
public final class TaskRecorder extends RunRecorder {

  private static final int MAX_ARGUMENTS = 8;
  private static final int MAX_OUTPUT = 8_000;
  private static final int MAX_ROWS = 48;

  /// The value of a row or a key that no longer exists.
  private static final String GONE = "∅";

  private final Supplier<String> output;
  private final IdentityHashMap<Thread, Task> tasks = new IdentityHashMap<>();
  private final Map<String, String> rows = new LinkedHashMap<>();
  private @Nullable Task running;
  private int events;

  /// What one thread is doing.
  private static final class Task {
    final LocalVariableStack locals = new LocalVariableStack();
    final Set<Integer> lines = new LinkedHashSet<>();
    final List<String> arguments = new ArrayList<>();
    final StringBuilder output = new StringBuilder();
    @Nullable Object bean;
    String method = "";
    int depth;

    /// How the outermost method has ended since the previous event, if it has.
    RecordedCall.Ending ending = RecordedCall.Ending.COMPLETED;

    String result = "";
  }

  /// @param output takes what the service has printed since it was last called
  public TaskRecorder(CallWindow window, ValueRenderer renderer, Supplier<String> output) {
    super(window, renderer);
    this.output = output;
  }

  @Override
  public long[] positions() {
    return LongStream.range(0, events).toArray();
  }

  /// The current thread's task. What was printed before a switch belongs to the previous one.
  private Task task() {
    Task task = tasks.computeIfAbsent(Thread.currentThread(), _ -> new Task());
    if (!task.equals(running)) {
      collectOutput();
      running = task;
    }
    return task;
  }

  private void collectOutput() {
    String text = output.get();
    if (running != null && running.output.length() < MAX_OUTPUT) {
      running.output.append(text);
    }
  }

  @Override
  LocalVariableStack locals() {
    return task().locals;
  }

  @Override
  void enter(@Nullable Object receiver, String method) {
    Task task = task();
    task.locals.enter(method);
    if (task.depth++ == 0) {
      task.bean = receiver;
      task.method = method;
      task.arguments.clear();
      task.ending = RecordedCall.Ending.COMPLETED;
    }
  }

  @Override
  void argument(@Nullable Object value) {
    Task task = task();
    if (task.depth == 1 && task.arguments.size() < MAX_ARGUMENTS) {
      task.arguments.add(renderer.value(value));
    }
  }

  @Override
  void line(int location) {
    task().lines.add(location);
  }

  @Override
  void exit(RecordedCall.Ending ending, @Nullable Object result) {
    Task task = task();
    task.locals.exit(ending == RecordedCall.Ending.THREW ? result : null);
    if (--task.depth == 0) {
      task.ending = ending;
      task.result = ending == RecordedCall.Ending.COMPLETED ? "" : renderer.value(result);
    }
  }

  @Override
  public void onEvent(
      TraceEvent.Kind kind, int node, int peer, int cause, @Nullable Object content) {
    Task task = task();
    collectOutput();
    readRows(content instanceof Map<?, ?> state ? state : Map.of());
    int event = events++;
    if (window.includes(event)) {
      if (window.isEmpty()) {
        window.setInitialFields(0, new LinkedHashMap<>(rows));
      }
      window.add(callOf(task, event));
    }
    task.lines.clear();
    task.output.setLength(0);
    task.ending = RecordedCall.Ending.COMPLETED;
  }

  private void readRows(Map<?, ?> state) {
    rows.replaceAll((_, _) -> GONE);
    state.forEach((name, text) -> {
      String row = ValueRenderer.shorten(String.valueOf(name));
      if (rows.size() < MAX_ROWS || rows.containsKey(row)) {
        rows.put(row, ValueRenderer.shorten(String.valueOf(text)));
      } else {
        rows.put(ValueRenderer.OMITTED, ValueRenderer.OMITTED);
      }
    });
  }

  private RecordedCall callOf(Task task, int event) {
    int location = task.locals.location();
    return new RecordedCall(
        event,
        0,
        task.method.isEmpty() ? "" : task.method + "(" + String.join(", ", task.arguments) + ")",
        task.ending,
        task.result,
        List.copyOf(task.lines),
        location == 0 ? Map.of() : Map.of(event, location),
        window.changes(0, new LinkedHashMap<>(rows)),
        task.output.toString(),
        task.ending == RecordedCall.Ending.THREW
            ? task.locals.render(renderer)
            : task.locals.renderActive(renderer, fieldsOf(task.bean)),
        new RecordedCall.Details(Map.of(), Map.of(), List.of(), List.of()));
  }

  /// The fields of `bean` that hold data, and not another bean.
  private Map<String, String> fieldsOf(@Nullable Object bean) {
    Map<String, String> fields = new LinkedHashMap<>();
    if (bean != null) {
      renderer
          .fields(bean, NodeStatics.current())
          .forEach((name, text) -> {
            if (!ValueRenderer.isOpaque(text) && !name.contains("CGLIB")) {
              fields.put("this." + name, text);
            }
          });
    }
    return fields;
  }
}
