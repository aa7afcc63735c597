package dev.faultline.engine.spring.run;

import dev.faultline.engine.spring.script.Disturbance;
import dev.faultline.engine.spring.step.Step;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A step that is being made. Its parts are collected, and then it is recorded.
public final class Call {

  private final Run run;
  private final Caller caller;
  private final @Nullable Instance instance;
  private final List<Step.Part> parts = new ArrayList<>();
  private @Nullable Disturbance fault;
  private @Nullable Runnable onDescribed;

  Call(Run run, Caller caller, @Nullable Instance instance) {
    this.run = run;
    this.caller = caller;
    this.instance = instance;
  }

  /// Whether this fault strikes the call.
  public boolean suffers(Disturbance.Kind kind) {
    return fault != null && fault.kind() == kind;
  }

  /// How long the fault that strikes the call lasts.
  public long faultMicros() {
    return fault == null ? 0 : fault.millis() * 1000L;
  }

  void strike(Disturbance disturbance) {
    fault = disturbance;
  }

  /// Runs `action` as soon as the first part says what is called, before the call has any effect.
  void onceDescribed(Runnable action) {
    onDescribed = action;
  }

  /// Adds a statement or a command.
  public Call code(String text) {
    return add(Step.Kind.CODE, "step.code", text);
  }

  public Call action(String key, Object... arguments) {
    return add(Step.Kind.ACTION, key, arguments);
  }

  public Call result(String key, Object... arguments) {
    return add(Step.Kind.RESULT, key, arguments);
  }

  public Call fault(String key, Object... arguments) {
    return add(Step.Kind.FAULT, key, arguments);
  }

  public Call note(String key, Object... arguments) {
    return add(Step.Kind.NOTE, key, arguments);
  }

  /// Adds a sentence of the engine's own, whose arguments may be message keys.
  public Call add(Step.Kind kind, Sentence text) {
    parts.add(new Step.Part(kind, text));
    Runnable action = onDescribed;
    onDescribed = null;
    if (action != null) {
      action.run();
    }
    return this;
  }

  private Call add(Step.Kind kind, String key, Object... arguments) {
    List<String> texts = new ArrayList<>(arguments.length);
    for (Object argument : arguments) {
      texts.add(String.valueOf(argument));
    }
    return add(kind, new Sentence(key, texts));
  }

  public void record() {
    record(TraceEvent.Kind.EXECUTE);
  }

  public void record(TraceEvent.Kind kind) {
    if (!run.isOver() && (run.isControlled() || !caller.repeatsPoll(parts))) {
      run.recorder().add(run.scheduler().nowMicros(), kind, caller, instance, parts);
    }
  }
}
