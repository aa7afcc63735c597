package dev.faultline.sim.scheduler;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.NodeProgram;
import dev.faultline.api.Payload;
import dev.faultline.sim.Broken;
import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Monitor;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.NodeSpec;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.value.PayloadValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// A small cluster for kernel tests: node 0 runs a script, and every node keeps a log that survives
/// its crashes.
public final class KernelTestCluster implements Monitor {

  public static final NetworkModel STEADY = NetworkModel.calm(1_000, 1_000);

  public record Ping(int number) implements Payload {}

  private final List<String> log = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private BiConsumer<Payload, Context> onMessage = (message, context) -> {};
  private BiConsumer<Payload, Context> onTimer = (tag, context) -> {};
  private BiConsumer<Integer, Context> onStart = (node, context) -> {};
  private NetworkModel network = STEADY;
  private int incarnations;

  KernelTestCluster network(NetworkModel model) {
    network = model;
    return this;
  }

  public KernelTestCluster fault(Fault fault) {
    faults.add(fault);
    return this;
  }

  KernelTestCluster onMessage(BiConsumer<Payload, Context> action) {
    onMessage = action;
    return this;
  }

  KernelTestCluster onTimer(BiConsumer<Payload, Context> action) {
    onTimer = action;
    return this;
  }

  public KernelTestCluster onStart(BiConsumer<Integer, Context> action) {
    onStart = action;
    return this;
  }

  /// The log lines of all nodes, in order.
  List<String> log() {
    return log;
  }

  /// Numbers of the pings from one node that reached another, in order.
  public List<Integer> received(int from, int to) {
    return log.stream()
        .filter(line -> line.contains(" n" + to + " got ") && line.endsWith(" from n" + from))
        .map(line -> Integer.valueOf(line.replaceAll(".*number=([0-9]+).*", "$1")))
        .toList();
  }

  /// The number of program instances created.
  int incarnations() {
    return incarnations;
  }

  void append(Context context, String text) {
    log.add(context.nowMicros() + " n" + context.self().index() + " " + text);
  }

  /// Runs three nodes for one second; faults stop halfway.
  public Simulation run(long seed) {
    return run(seed, true);
  }

  Simulation run(long seed, boolean recorded) {
    List<NodeSpec> nodes = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      nodes.add(new NodeSpec("n" + i, true, Program::new));
    }
    FaultPlan plan = new FaultPlan(network, faults, 500_000, 1_000_000);
    Meter.begin(1_000_000);
    Simulation simulation = new Simulation(nodes, plan, RandomSource.ofSeed(seed), this, recorded);
    simulation.run();
    return simulation;
  }

  @Override
  public void sent(int event, int from, int incarnation, int to, Payload message) {}

  @Override
  public @Nullable Broken broken() {
    return null;
  }

  private final class Program implements NodeProgram {

    private Program() {
      incarnations++;
    }

    @Override
    public void start(Context context) {
      onStart.accept(context.self().index(), context);
    }

    @Override
    public void onMessage(NodeId from, Payload message, Context context) {
      append(context, "got " + PayloadValues.render(message) + " from n" + from.index());
      onMessage.accept(message, context);
    }

    @Override
    public void onTimer(Payload tag, Context context) {
      append(context, "timer " + PayloadValues.render(tag));
      onTimer.accept(tag, context);
    }
  }
}
