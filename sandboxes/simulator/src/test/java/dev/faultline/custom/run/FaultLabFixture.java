package dev.faultline.custom.run;

import api.FaultLab.Ping;
import api.FaultLab.Pong;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.CustomEngine;
import dev.faultline.custom.api.Call;
import dev.faultline.custom.api.Node;
import dev.faultline.custom.api.NodeContext;
import dev.faultline.custom.spec.ExerciseBuilder;
import dev.faultline.custom.spec.Nodes;
import dev.faultline.custom.spec.ScenarioBuilder;
import dev.faultline.custom.spec.Script;
import dev.faultline.custom.spec.Specification;
import dev.faultline.custom.spec.Workload;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.TraceEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// A spec with five servers and one client, to which a test adds the scenario `test`.
record FaultLabFixture(ExerciseBuilder exercise, Nodes servers, NodeId client) {
  static SpecEngine engine(Consumer<FaultLabFixture> more) {
    Specification spec =
        exercise -> {
          Nodes servers = exercise.learnerNodes("server", 5);
          Workload clients = exercise.clients("client", 1, servers);
          clients.send(Ping.class, Pong.class, random -> new Ping(random.nextInt(100)));
          exercise.completes("answered");
          more.accept(new FaultLabFixture(exercise, servers, clients.get(0)));
        };
    return SpecEngine.of(
        Engines.CUSTOM_PREFIX + "faults", 1, () -> spec, Optional.empty(), _ -> Map.of());
  }

  static RunResult run(SpecEngine engine, Strategy strategy, long seed) {
    return engine.run(
        new Scenario(CustomEngine.ROLE, "test", seed), strategy, new RunOptions(10_000_000, true));
  }

  static List<TraceEvent> events(RunResult result, TraceEvent.Kind kind) {
    return Objects.requireNonNull(result.trace()).events().stream()
        .filter(it -> it.kind() == kind)
        .toList();
  }

  /// A server that replies immediately, and runs `action` when it starts.
  static Node starting(Consumer<NodeContext> action) {
    return new Node() {
      @Override
      public void start(NodeContext context) {
        action.accept(context);
      }

      @Override
      public void onRequest(Call call, Payload operation, NodeContext context) {
        context.reply(call, new Pong());
      }
    };
  }

  /// The id of the violated property, or the outcome as text.
  static String verdict(RunResult result) {
    return result.outcome() instanceof RunOutcome.Broken broken
        ? broken.property()
        : result.outcome().toString();
  }

  ScenarioBuilder scenario() {
    return exercise.scenario("test");
  }

  ScenarioBuilder script(Consumer<Script> steps) {
    return scenario().operations(0).script((script, _) -> steps.accept(script));
  }

  NodeId server(int position) {
    return servers.get(position);
  }

  /// Replies when `needed` servers, including itself, have acknowledged the request.
  static class QuorumServer implements Node {
    private final int needed;
    private final Map<Call, Set<NodeId>> acknowledged = new LinkedHashMap<>();

    record Ack(Call call) implements Payload {}

    QuorumServer(int needed) {
      this.needed = needed;
    }

    @Override
    public void onRequest(Call call, Payload operation, NodeContext context) {
      context.disk().append(call);
      context.neighbours().forEach(peer -> context.send(peer, call));
      onMessage(context.self(), new Ack(call), context);
    }

    @Override
    public void onMessage(NodeId from, Payload message, NodeContext context) {
      if (message instanceof Ack(Call call)) {
        Set<NodeId> nodes = acknowledged.computeIfAbsent(call, _ -> new TreeSet<>());
        nodes.add(from);
        if (nodes.size() >= needed) {
          context.reply(call, new Pong());
        }
      } else {
        context.send(from, new Ack((Call) message));
      }
    }
  }
}
