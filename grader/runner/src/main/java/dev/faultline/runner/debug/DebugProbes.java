package dev.faultline.runner.debug;

import org.jspecify.annotations.Nullable;

/// The methods that a strategy's classes call once they are instrumented for the debugger. The
/// state is static, because one process runs one strategy, and its threads take turns.
///
/// A *location* is a source line plus [#LINES_PER_FILE] times the index of its file; 0 is none.
public final class DebugProbes {

  /// The class file format has 16 bits for a line number.
  public static final int LINES_PER_FILE = 1 << 16;

  /// Among the reads of a call, stands for those that were not recorded.
  public static final String ANY_FIELD = "*";

  static @Nullable RunRecorder recorder;

  private DebugProbes() {}

  /// Begins every method, and keeps it from running while fields are being read.
  public static void guard() {
    if (recorder != null) {
      recorder.guard();
    }
  }

  /// A method that may be a callback begins. Its arguments follow.
  public static void enter(@Nullable Object receiver, String method) {
    if (recorder != null) {
      recorder.enter(receiver, method);
    }
  }

  public static void argument(@Nullable Object value) {
    if (recorder != null) {
      recorder.argument(value);
    }
  }

  /// A variable is assigned, whose scope is from the location `from` to `to`.
  public static void variable(@Nullable Object value, String name, int from, int to) {
    if (recorder != null) {
      recorder.locals().set(name, new LocalVariableStack.Variable(value, from, to));
    }
  }

  /// A constructor, `equals`, `hashCode` or `toString` executes a line. These have no frame.
  public static void lineWithoutFrame(int location) {
    if (recorder != null) {
      recorder.line(location);
    }
  }

  /// The line at `location` is about to be executed.
  public static void line(int location) {
    if (recorder != null) {
      recorder.locals().moveTo(location);
      recorder.line(location);
    }
  }

  /// The line at `location` is about to call a method or to return.
  public static void callSite(int location) {
    if (recorder != null) {
      recorder.callSite(location);
    }
  }

  /// The current line reads a field, or calls an accessor such as `term()`.
  public static void read(String name) {
    if (recorder != null) {
      recorder.access(name, /* isWrite= */ false);
    }
  }

  /// The current line assigns a field, or modifies the collection in it.
  public static void write(String name) {
    if (recorder != null) {
      recorder.access(name, /* isWrite= */ true);
    }
  }

  /// A method of the learner API has returned.
  ///
  /// @param operands the receiver, followed by the arguments
  /// @param isRead whether the strategy uses `result`
  public static void apiCall(
      @Nullable Object result, String method, Object[] operands, boolean isRead) {
    if (recorder != null) {
      recorder.apiCall(result, method, operands, isRead);
    }
  }

  /// An array element is about to be read.
  public static void element(Object array, int index) {
    if (recorder != null && recorder.effects != null) {
      recorder.effects.element(array, index);
    }
  }

  /// A query of a collection has returned. The parameters are those of [#apiCall].
  public static void lookup(
      @Nullable Object result, String method, Object[] operands, boolean isRead) {
    if (isRead && recorder != null && recorder.effects != null) {
      recorder.effects.lookup(result, method, operands);
    }
  }

  /// A `catch` clause begins.
  public static void caught(Throwable thrown) {
    if (recorder != null) {
      recorder.caught(thrown);
    }
  }

  /// The current line is about to compare two references with `==` or `!=`.
  public static void compared(@Nullable Object left, @Nullable Object right) {
    if (recorder != null) {
      recorder.compared(left, right);
    }
  }

  /// The method returns `result`.
  public static void returned(@Nullable Object result) {
    if (recorder != null) {
      recorder.exit(RecordedCall.Ending.RETURNED, result);
    }
  }

  /// The method returns nothing.
  public static void completed() {
    if (recorder != null) {
      recorder.exit(RecordedCall.Ending.COMPLETED, null);
    }
  }

  /// An exception, a crash or a limit ends the method.
  public static void threw(Throwable thrown) {
    if (recorder != null) {
      boolean isSignal =
          thrown.getClass().getName().startsWith("dev.faultline.") && thrown instanceof Error;
      recorder.exit(isSignal ? RecordedCall.Ending.INTERRUPTED : RecordedCall.Ending.THREW, thrown);
    }
  }
}
