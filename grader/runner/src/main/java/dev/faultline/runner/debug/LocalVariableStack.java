package dev.faultline.runner.debug;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Mirrors the parameters and local variables of the strategy's active methods, so that they can be
/// shown after an exception has unwound them.
final class LocalVariableStack {

  private static final int MAX_FRAMES = 4;
  private static final int MAX_VARIABLES = 24;

  private final Deque<Frame> active = new ArrayDeque<>();
  private final List<Frame> unwound = new ArrayList<>();
  private @Nullable Object exception;

  /// A value, and the locations between which its variable is in scope.
  record Variable(@Nullable Object value, int from, int to) {}

  private static final class Frame {
    final String method;
    final Map<String, Variable> variables = new LinkedHashMap<>();
    int location;

    Frame(String method) {
      this.method = method;
    }
  }

  void enter(String method) {
    active.push(new Frame(method));
  }

  void moveTo(int location) {
    if (!active.isEmpty()) {
      active.element().location = location;
    }
  }

  /// The location that the innermost method has reached.
  int location() {
    return active.isEmpty() ? 0 : active.element().location;
  }

  /// The location that threw an exception which the innermost method has just caught.
  @SuppressWarnings("ReferenceEquality") // The strategy's equals must not run.
  int originOf(Throwable caught) {
    return caught == exception && !unwound.isEmpty() ? unwound.getFirst().location : location();
  }

  /// The variables of the innermost method so far. Before its first line, these are its parameters.
  List<String> names() {
    return List.copyOf(active.element().variables.keySet());
  }

  void set(String name, Variable variable) {
    if (!active.isEmpty()) {
      active.element().variables.put(name, variable);
    }
  }

  /// Ends the innermost method. Of a deep stack, the innermost frames and the callback are kept.
  ///
  /// @param thrown null if the method returns
  @SuppressWarnings("ReferenceEquality") // The strategy's equals must not run.
  void exit(@Nullable Object thrown) {
    Frame frame = active.pop();
    if (thrown != null && thrown != exception) {
      exception = thrown;
      unwound.clear();
    }
    if (thrown != null && (unwound.size() < MAX_FRAMES - 1 || active.isEmpty())) {
      unwound.add(frame);
    }
  }

  /// The frames that the last exception has left, innermost first.
  List<RecordedCall.StackFrame> render(ValueRenderer renderer) {
    exception = null;
    return unwound.stream().map(it -> render(it, renderer, Map.of())).toList();
  }

  /// The innermost active frames.
  ///
  /// @param fields are shown after the variables of the last of them
  List<RecordedCall.StackFrame> renderActive(ValueRenderer renderer, Map<String, String> fields) {
    List<Frame> shown = active.stream().limit(MAX_FRAMES).toList();
    return shown.stream()
        .map(it -> render(it, renderer, it.equals(shown.getLast()) ? fields : Map.of()))
        .toList();
  }

  private static RecordedCall.StackFrame render(
      Frame frame, ValueRenderer renderer, Map<String, String> fields) {
    Map<String, String> values = new LinkedHashMap<>();
    frame.variables.forEach((name, it) -> {
      if (values.size() < MAX_VARIABLES
          && it.from() <= frame.location
          && frame.location <= it.to()) {
        values.put(name, renderer.value(it.value()));
      }
    });
    fields.forEach((name, text) -> {
      if (values.size() < MAX_VARIABLES) {
        values.put(name, text);
      }
    });
    return new RecordedCall.StackFrame(frame.method, frame.location, values);
  }
}
