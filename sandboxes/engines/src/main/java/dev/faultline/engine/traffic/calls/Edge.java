package dev.faultline.engine.traffic.calls;

import dev.faultline.engine.traffic.api.CallPolicy;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.Station;
import java.util.ArrayList;
import java.util.List;

/// The way into one service, with the policy that all calls on it go through.
final class Edge {

  final Flow flow;
  final int level;
  final boolean isLast;
  final List<Station> replicas;
  final CallPolicy policy;
  final SeededRandom random;
  final Rules rules;

  /// In the order in which they came.
  final List<Call> calls = new ArrayList<>();

  /// In the order in which they were sent.
  final List<Attempt> attempts = new ArrayList<>();

  Edge(Flow flow, int level, List<Station> replicas, CallPolicy policy) {
    this.flow = flow;
    this.level = level;
    isLast = level + 1 == flow.script().get(Chain.LEVELS);
    this.replicas = replicas;
    this.policy = policy;
    random = flow.random("jitter", level);
    rules = new Rules(flow, replicas.size());
  }

  void begin(Call.Order order) {
    Call call = new Call(this, calls.size(), order);
    calls.add(call);
    rules.came(call);
    call.begin();
  }
}
