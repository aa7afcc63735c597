package dev.faultline.custom.run;

import api.CheckedStore;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.spec.ExerciseBuilder;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Feeds events to a spec's safety checks, without a simulation.
final class CheckHarness {
  private static final OperationCodecs CODECS = new OperationCodecs();

  final RunHistory history;
  private final SpecDefinition spec;
  private @Nullable Sentence failure;

  /// The index of the event at which a check failed; -1 if none has.
  int failedAt = -1;

  CheckHarness(Consumer<ExerciseBuilder> checks) {
    spec =
        new SpecDefinition(
            () ->
                exercise -> {
                  checks.accept(exercise);
                  exercise
                      .localCalls(exercise.learnerNodes("node", 1))
                      .send(CheckedStore.Get.class, _ -> new CheckedStore.Get(0));
                  exercise.scenario("calm").operations(1);
                },
            CODECS);
    history = new RunHistory(spec, spec.scenarios.getFirst().plan(1));
  }

  static HistoryEvent<?> event(int index, Payload value, @Nullable HistoryEvent<?> request) {
    return new HistoryEvent<>(value, new NodeId(0), index, index, 0, request, request == null);
  }

  CheckHarness addAll(RandomCallHistory calls) {
    for (HistoryEvent<?> event : calls.events) {
      calls
          .sent
          .getOrDefault(event.index(), List.of())
          .forEach(it -> history.sentReplies.add(it.request(), it.value()));
      add(event);
    }
    return this;
  }

  HistoryEvent<?> add(Payload value, @Nullable HistoryEvent<?> request) {
    add(event(history.events.size(), value, request));
    return history.events.getLast();
  }

  void add(HistoryEvent<?> event) {
    spec.eventChecks.forEach(it -> run(() -> it.check().accept(event, history)));
    history.events.add(event);
  }

  /// Ends the run, and returns `passed` or the English message.
  String finish() {
    spec.finalChecks.forEach(it -> run(() -> it.check().accept(history)));
    Sentence message = failure == null ? history.undecided : failure;
    return message == null
        ? "passed"
        : SentenceRenderer.of(Engines.CUSTOM_PREFIX, Locale.ENGLISH).render(message);
  }

  double budgetUsed() {
    return 1 - spec.caller.get(spec.caller::fractionLeft);
  }

  private void run(Runnable check) {
    if (failure == null) {
      spec.caller.run(check);
      failure = history.takeFailure();
      failedAt = failure == null ? -1 : history.events.size();
    }
  }
}
