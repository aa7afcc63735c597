package dev.faultline.sim;

import dev.faultline.api.Payload;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Observes a run as it happens, and may end it. Checkers are monitors.
public interface Monitor {

  /// Called before the run starts; `marks` provides the time and records events. A model check has
  /// neither.
  default void begin(Marks marks) {}

  /// `node` starts, for the first time or after a crash. Not called in a model check.
  default void started(int node) {}

  /// `message` has arrived at `to`, whose program handles it next. A client request comes from the
  /// node itself. Not called in a model check.
  default void arrived(int to, int from, Payload message) {}

  /// `from` sends `message` to `to`, as trace event `event`.
  ///
  /// @param incarnation how often `from` has crashed before
  void sent(int event, int from, int incarnation, int to, Payload message);

  /// `node` has synced its disk: a forced write. Not called in a model check.
  default void synced(int node) {}

  /// `node` has crashed. Not called in a model check.
  ///
  /// @param keptUnsynced whether any unsynced write survived
  default void crashed(int node, boolean keptUnsynced) {}

  /// Whether the run is to end now.
  default boolean isOver() {
    return broken() != null;
  }

  /// How long the run may continue after the end of its plan, to see whether a property stays true.
  default long overtimeMicros() {
    return 0;
  }

  /// Whether an event that is due `lateMicros` after the end of the plan still happens.
  default boolean allowsOvertime(long lateMicros) {
    return lateMicros <= overtimeMicros() && !isOver();
  }

  /// The first violation, or null.
  @Nullable Broken broken();

  /// Called after the last event, also of a truncated run, to complete any postponed safety checks.
  default void finishSafetyChecks() {}

  /// Why a check gave up, or null. Such a run is inconclusive unless it has a violation.
  default @Nullable Sentence undecided() {
    return null;
  }

  /// Called once at the end of a run without a violation. Returns a liveness or quality violation,
  /// or null.
  default @Nullable Broken atEnd() {
    return null;
  }

  /// Called instead of [#atEnd] when the run used up its budget long after the last fault and the
  /// last request: the liveness property that kept the run going, or null.
  ///
  /// @param waitedMicros how long after them the run ended
  default @Nullable Broken stalled(long waitedMicros) {
    Broken pending = atEnd();
    if (pending == null || pending.property().kind() != Property.Kind.LIVENESS) {
      return null;
    }
    Sentence message =
        Sentence.of("stalled", "@property." + pending.property().id(), waitedMicros / 1_000);
    return new Broken(pending.property(), pending.node(), Broken.NOW, message);
  }

  /// The time at which a liveness violation that [#atEnd] reported missed its deadline, which the
  /// trace then shows. It is 0 if the trace is to show the time at which the run ended.
  default long missedDeadlineMicros() {
    return 0;
  }

  /// What the reported violation is about. Called only for a recorded run that has one.
  default Evidence evidence() {
    return Evidence.NONE;
  }

  /// The values that were compared with budgets.
  default List<Measurement> measurements() {
    return List.of();
  }
}
