package dev.faultline.runner.debug;

import dev.faultline.sim.RunListener;
import dev.faultline.sim.Strategy;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Receives the [DebugProbes] and the events of one run, and fills a [CallWindow] from them.
public abstract sealed class RunRecorder implements RunListener permits CallRecorder, TaskRecorder {

  final CallWindow window;
  final ValueRenderer renderer;

  /// Null unless questions are being generated.
  @Nullable EffectRecorder effects;

  RunRecorder(CallWindow window, ValueRenderer renderer) {
    this.window = window;
    this.renderer = renderer;
  }

  /// Calls `run` with `strategy`, and records what that does. The run must have this recorder as
  /// its listener.
  public final <T> T observe(Strategy strategy, Function<Strategy, T> run) {
    DebugProbes.recorder = this;
    try {
      return run.apply(observed(strategy));
    } finally {
      DebugProbes.recorder = null;
    }
  }

  /// After the run: the [RecordedCall#position] of every call.
  public abstract long[] positions();

  Strategy observed(Strategy strategy) {
    return strategy;
  }

  /// The active methods of the current thread.
  abstract LocalVariableStack locals();

  abstract void enter(@Nullable Object receiver, String method);

  abstract void argument(@Nullable Object value);

  abstract void line(int location);

  abstract void exit(RecordedCall.Ending ending, @Nullable Object result);

  final void guard() {
    renderer.refuseStrategyCode();
  }

  // The remaining probes serve the observations, which are about nodes and messages.

  void callSite(int location) {}

  void access(String name, boolean isWrite) {}

  void apiCall(@Nullable Object result, String method, Object[] operands, boolean isRead) {}

  void caught(Throwable thrown) {}

  void compared(@Nullable Object left, @Nullable Object right) {}
}
