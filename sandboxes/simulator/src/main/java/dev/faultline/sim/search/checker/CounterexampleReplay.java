package dev.faultline.sim.search.checker;

import dev.faultline.sim.RunListener;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.metering.PrintMeter;
import dev.faultline.sim.metering.StrategyAbortError;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckSpec;
import dev.faultline.sim.search.SearchTransition;
import dev.faultline.sim.value.PayloadValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// Executes the path of a counterexample once more, in order. A search visits its transitions out
/// of order and caches them, so it cannot be observed.
public final class CounterexampleReplay {

  private final SharedModelCheckContext shared;
  private final long stepsPerCall;
  private final RunListener listener;
  private final List<ModelCheckNodeContext> nodes = new ArrayList<>();

  /// @param listener receives the kind and node of each event of the counterexample's trace
  public CounterexampleReplay(ModelCheckSpec model, ModelCheckLimits limits, RunListener listener) {
    shared = new SharedModelCheckContext(model, limits);
    stepsPerCall = limits.stepsPerCall();
    this.listener = listener;
  }

  /// Starts the nodes and takes `path`. It may be called once.
  public void run(List<SearchTransition> path) {
    try {
      for (int index = 0; index < shared.nodeCount(); index++) {
        ModelCheckNodeContext node = new ModelCheckNodeContext(shared, index);
        node.setListener(listener);
        nodes.add(node);
        call(node, TraceEvent.Kind.START, node::start);
      }
      path.forEach(this::take);
    } catch (Exception | Error _) {
      // The path ends with the strategy's exception, which the search has reported.
    }
  }

  private void take(SearchTransition step) {
    ModelCheckNodeContext node = nodes.get(step.node());
    node.crashAt(step.io());
    try {
      switch (step.kind()) {
        case DELIVER -> call(node, TraceEvent.Kind.DELIVER, () -> node.deliver(message(step)));
        case ASK -> call(node, TraceEvent.Kind.CLIENT, () -> node.request(message(step)));
        case TIMER -> call(node, TraceEvent.Kind.TIMER, () -> node.fire(timer(node, step)));
        case RESTART -> call(node, TraceEvent.Kind.RESTART, node::start);
        case CRASH -> node.crash(step.lost());
      }
    } catch (StrategyAbortError signal) {
      if (!signal.equals(StrategyAbortError.CRASH)) {
        throw signal;
      }
      node.crash(step.lost());
    }
  }

  private void call(ModelCheckNodeContext node, TraceEvent.Kind kind, Runnable callback) {
    listener.onEvent(kind, node.node(), -1, -1, null);
    Meter.begin(stepsPerCall);
    PrintMeter.beginSearchCall();
    try {
      callback.run();
    } finally {
      Meter.pause();
    }
  }

  private MessageInternTable.Message message(SearchTransition step) {
    return shared
        .messages()
        .message(step.from(), step.node(), Objects.requireNonNull(step.payload()));
  }

  private int timer(ModelCheckNodeContext node, SearchTransition step) {
    String tag = PayloadValues.render(step.payload());
    return Arrays.stream(node.timers())
        .filter(it -> PayloadValues.render(shared.timers().tag(it)).equals(tag))
        .findFirst()
        .orElseThrow();
  }
}
