package dev.faultline.sim.search.checker;

import dev.faultline.api.Context;
import dev.faultline.api.Disk;
import dev.faultline.api.NodeId;
import dev.faultline.api.NodeProgram;
import dev.faultline.api.Payload;
import dev.faultline.sim.search.GlobalState;
import dev.faultline.sim.search.ModelCheckFaultModel;
import dev.faultline.sim.search.ModelCheckSpec;
import dev.faultline.sim.value.PayloadValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A simple reference checker: it replays the whole model for every state, and compares states as
/// text. No crashes or disks.
final class NaiveModelChecker {

  private static final int NONE = -1;

  private final ModelCheckSpec model;
  private final Set<String> visited = new LinkedHashSet<>();
  private final Deque<List<Integer>> paths = new ArrayDeque<>();
  private int depth;
  private int shortest = NONE;

  NaiveModelChecker(ModelCheckSpec model) {
    this.model = model;
    paths.add(List.of());
    visited.add(new Run(List.of()).text());
    while (!paths.isEmpty() && shortest == NONE) {
      expand(paths.remove());
    }
  }

  int states() {
    return visited.size();
  }

  int depth() {
    return depth;
  }

  /// The length of the shortest counterexample, or -1.
  int shortest() {
    return shortest;
  }

  private void expand(List<Integer> path) {
    int choices = new Run(path).choices().size();
    for (int choice = 0; choice < choices; choice++) {
      List<Integer> longer = new ArrayList<>(path);
      longer.add(choice);
      Run run = new Run(longer);
      if (visited.add(run.text())) {
        depth = longer.size();
        if (run.isViolated()) {
          shortest = depth;
          return;
        }
        paths.add(longer);
      }
    }
  }

  private record Envelope(int from, int to, Payload payload) {}

  private record Timer(int node, Payload tag, long delayMicros) {}

  /// The model after a sequence of choices.
  private final class Run implements GlobalState {

    private final List<NodeProgram> programs = new ArrayList<>();
    private final List<Envelope> inFlight = new ArrayList<>();
    private final List<Timer> timers = new ArrayList<>();

    Run(List<Integer> path) {
      model.nodes().forEach(spec -> programs.add(spec.program().get()));
      for (ModelCheckSpec.Request request : model.requests()) {
        inFlight.add(new Envelope(request.node(), request.node(), request.payload()));
      }
      for (int node = 0; node < programs.size(); node++) {
        programs.get(node).start(new NodeContext(node));
      }
      for (int choice : path) {
        choices().get(choice).run();
      }
    }

    @Override
    public NodeProgram program(int node) {
      return programs.get(node);
    }

    @Override
    public int incarnation(int node) {
      return 0;
    }

    boolean isViolated() {
      return model.invariants().stream().anyMatch(it -> it.violation(this).isPresent());
    }

    List<Runnable> choices() {
      List<Runnable> choices = new ArrayList<>();
      for (Envelope envelope : new LinkedHashSet<>(inFlight)) {
        choices.add(() -> deliver(envelope));
      }
      for (Timer timer : new LinkedHashSet<>(timers)) {
        if (isDue(timer)) {
          choices.add(() -> fire(timer));
        }
      }
      return choices;
    }

    String text() {
      List<String> network = new ArrayList<>();
      for (Envelope envelope : inFlight) {
        network.add(envelope.from + ">" + envelope.to + PayloadValues.render(envelope.payload));
      }
      Collections.sort(network);
      List<String> waiting = new ArrayList<>(timers.stream().map(Timer::toString).toList());
      if (model.rules().timers() == ModelCheckFaultModel.TimerOrder.ANY) {
        Collections.sort(waiting);
      } else {
        waiting.clear();
        for (int node = 0; node < programs.size(); node++) {
          int of = node;
          timers.stream().filter(it -> it.node == of).map(Timer::toString).forEach(waiting::add);
        }
      }
      return network + " " + waiting + " " + programs.stream().map(this::fields).toList();
    }

    private String fields(NodeProgram program) {
      return Arrays.stream(program.getClass().getDeclaredFields())
          .filter(field -> !java.lang.reflect.Modifier.isStatic(field.getModifiers()))
          .map(field -> {
            try {
              field.setAccessible(true);
              return String.valueOf(field.get(program));
            } catch (IllegalAccessException e) {
              throw new IllegalStateException(e);
            }
          })
          .toList()
          .toString();
    }

    private boolean isDue(Timer timer) {
      if (model.rules().timers() == ModelCheckFaultModel.TimerOrder.ANY) {
        return true;
      }
      List<Timer> earlier = timers.subList(0, timers.indexOf(timer));
      return earlier.stream()
          .noneMatch(it -> it.node == timer.node && it.delayMicros <= timer.delayMicros);
    }

    private void deliver(Envelope envelope) {
      if (model.rules().delivery() == ModelCheckFaultModel.Delivery.ONCE) {
        inFlight.remove(envelope);
      }
      NodeContext context = new NodeContext(envelope.to);
      programs.get(envelope.to).onMessage(new NodeId(envelope.from), envelope.payload, context);
    }

    private void fire(Timer timer) {
      timers.remove(timer);
      programs.get(timer.node).onTimer(timer.tag, new NodeContext(timer.node));
    }

    private final class NodeContext implements Context {

      private final int node;

      NodeContext(int node) {
        this.node = node;
      }

      @Override
      public NodeId self() {
        return new NodeId(node);
      }

      @Override
      public int nodeCount() {
        return programs.size();
      }

      @Override
      public long nowMicros() {
        throw new UnsupportedOperationException();
      }

      @Override
      public RandomGenerator random() {
        throw new UnsupportedOperationException();
      }

      @Override
      public void send(NodeId to, Payload message) {
        Envelope envelope = new Envelope(node, to.index(), message);
        boolean duplicates = model.rules().delivery() == ModelCheckFaultModel.Delivery.AGAIN;
        if (!duplicates || !inFlight.contains(envelope)) {
          inFlight.add(envelope);
        }
      }

      @Override
      public void setTimer(long delayMicros, Payload tag) {
        boolean any = model.rules().timers() == ModelCheckFaultModel.TimerOrder.ANY;
        timers.add(new Timer(node, tag, any ? 0 : delayMicros));
      }

      @Override
      public Disk disk() {
        throw new UnsupportedOperationException();
      }

      @Override
      public void log(String line) {
        // Logs are ignored.
      }
    }
  }
}
