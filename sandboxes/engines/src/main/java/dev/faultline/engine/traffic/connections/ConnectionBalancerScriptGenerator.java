package dev.faultline.engine.traffic.connections;

import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.QueueingStationHealth;
import dev.faultline.sim.flow.TrafficScript;
import java.util.stream.IntStream;

/// Generates random scripts with every fault that the task allows.
///
/// A correct balancer rebuilds its ring or table for each list, within the step budget of one run.
/// So the task limits the changes and the sum of the weights, and runs differ in how they begin.
final class ConnectionBalancerScriptGenerator {

  private static final int MAX_TRIES = 8;
  private static final int FEW_SERVERS = 4;

  private ConnectionBalancerScriptGenerator() {}

  static TrafficScript draw(SeededRandom random, boolean isExtended) {
    int servers =
        random.nextInt(
            2, (random.chance(0.4) ? FEW_SERVERS : ConnectionBalancerServerPool.MAX_SERVERS) + 1);
    int seconds =
        ConnectionBalancerServerPool.SECONDS.usual() * (isExtended && random.chance(0.2) ? 2 : 1);
    int millis = seconds * 1_000;
    int heavy =
        random.chance(0.3)
            ? 1
            : random.nextInt(2, ConnectionBalancerServerPool.maxHeavyWeight(servers) + 1);
    TrafficScript script =
        TrafficScript.CALM
            .with(ConnectionBalancerServerPool.SERVERS, servers)
            .with(ConnectionBalancerServerPool.SECONDS, seconds)
            .with(ConnectionBalancerServerPool.HEAVY, heavy)
            .with(
                ConnectionBalancerServerPool.SHARED_ADDRESS,
                random.chance(0.5) ? 0 : random.index(101))
            .with(
                ConnectionBalancerServerPool.TAKEOVER.strikes(
                    0, 1, random.nextInt(millis / 4, millis), millis));
    if (servers <= FEW_SERVERS && random.chance(0.5)) {
      script =
          withRandomWeights(script.with(ConnectionBalancerServerPool.HEAVY, 1), millis, random);
    }
    int target = random.index(servers);
    int changes = 0;
    for (int left = random.nextInt(2, MAX_TRIES + 1); left > 0; left--) {
      target = random.chance(0.5) ? target : random.index(servers);
      FlowFault fault = randomFault(target, millis, random);
      int more = changes(fault, millis);
      if (changes + more <= ConnectionBalancerServerPool.MAX_CHANGES
          && isWithinWeightLimit(script.with(fault))) {
        script = script.with(fault);
        if (fault.kind().equals(QueueingStationHealth.DOWN.id()) && random.chance(0.3)) {
          script = resized(script, fault, millis, random);
        }
        changes += more;
      }
    }
    return ConnectionBalancerServerPool.lightlyLoaded(script);
  }

  /// Each of a few servers has a weight of its own, so the lightest and the heaviest can change.
  private static TrafficScript withRandomWeights(
      TrafficScript base, int millis, SeededRandom random) {
    TrafficScript script = base;
    for (int server = 0; server < base.get(ConnectionBalancerServerPool.SERVERS); server++) {
      int weight = 1 + random.index(ConnectionBalancerServerPool.MAX_TOTAL_WEIGHT / FEW_SERVERS);
      script =
          script.with(ConnectionBalancerServerPool.REWEIGHT.strikes(server, weight, 0, 2 * millis));
    }
    return script;
  }

  private static FlowFault randomFault(int target, int millis, SeededRandom random) {
    int from = random.chance(0.4) ? 0 : random.index(millis);
    int duration = random.chance(0.3) ? 2 * millis : random.nextInt(1, millis - from + 1);
    return random.chance(0.5)
        ? QueueingStationHealth.DOWN.strikes(target, 1, from, duration)
        : ConnectionBalancerServerPool.REWEIGHT.strikes(
            target, random.nextInt(1, ConnectionBalancerServerPool.MAX_WEIGHT + 1), from, duration);
  }

  /// The server that is `down` comes back with another weight, which is no further change.
  private static TrafficScript resized(
      TrafficScript script, FlowFault down, int millis, SeededRandom random) {
    int weight = random.nextInt(1, ConnectionBalancerServerPool.MAX_WEIGHT + 1);
    TrafficScript more =
        script.with(
            ConnectionBalancerServerPool.REWEIGHT.strikes(
                down.target(), weight, down.fromMillis(), 2 * millis));
    return isWithinWeightLimit(more) ? more : script;
  }

  /// The number of list changes that `fault` causes in a run of `millis`.
  private static int changes(FlowFault fault, int millis) {
    return (fault.fromMillis() > 0 ? 1 : 0)
        + (fault.fromMillis() + fault.forMillis() <= millis ? 1 : 0);
  }

  /// Counts each server's maximum weight, so the result holds when the shrinker removes a fault.
  private static boolean isWithinWeightLimit(TrafficScript script) {
    ConnectionBalancerServerPool pool = new ConnectionBalancerServerPool(script);
    int[] weights = IntStream.range(0, pool.servers()).map(pool::baseWeight).toArray();
    for (FlowFault fault : script.faults()) {
      if (fault.kind().equals(ConnectionBalancerServerPool.REWEIGHT.id())) {
        weights[fault.target()] = Math.max(weights[fault.target()], fault.amount());
      }
    }
    return IntStream.of(weights).sum() <= ConnectionBalancerServerPool.MAX_TOTAL_WEIGHT;
  }
}
