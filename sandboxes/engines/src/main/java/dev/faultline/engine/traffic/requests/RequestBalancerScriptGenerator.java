package dev.faultline.engine.traffic.requests;

import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.QueueingStationHealth;
import dev.faultline.sim.flow.TrafficScript;

/// Generates random scripts with every fault that the task allows.
final class RequestBalancerScriptGenerator {

  private static final int USUAL_REQUESTS = 3_500;
  private static final int MAX_REQUESTS = 9_000;
  private static final int LEAST_SECONDS = 4;
  private static final int KINDS = 5;
  private static final int MAX_CORRELATED = 6;
  private static final int CORRELATED_SECONDS = 3;

  /// When a trouble begins and how long it lasts, in milliseconds.
  private record Spell(int from, int lasts) {

    /// Long enough to see whether a server that is well again gets work.
    private static final int AFTERMATH_MILLIS = 9_000;

    /// Nearly all the time, long with a recovery, after a long good past, or short.
    static Spell draw(int millis, SeededRandom random) {
      int early = random.chance(0.3) ? 0 : random.index(1_000);
      int longest = Math.max(millis / 3, millis - AFTERMATH_MILLIS);
      return switch (random.index(6)) {
        case 0 -> new Spell(early, millis);
        case 1, 2 -> new Spell(early, random.nextInt(longest * 2 / 3, longest));
        case 3, 4 -> new Spell(random.nextInt(millis / 2, millis * 7 / 8), millis);
        default -> new Spell(random.index(millis * 2 / 3), (int) random.scaled(200, millis / 3));
      };
    }
  }

  private RequestBalancerScriptGenerator() {}

  static TrafficScript draw(SeededRandom random, boolean hasTime) {
    if (random.oneIn(5)) {
      return correlated(random);
    }
    TrafficScript script = farm(random);
    boolean isLong = hasTime && random.chance(0.7);
    long wanted =
        (long)
            ((isLong ? MAX_REQUESTS : USUAL_REQUESTS)
                / new RequestBalancerServerPool(script).perSecond());
    int seconds =
        Math.clamp(wanted, LEAST_SECONDS, RequestBalancerServerPool.SECONDS.stops().getLast());
    script = script.with(RequestBalancerServerPool.SECONDS, seconds);
    int millis = seconds * 1_000;
    if (random.chance(0.1)) {
      return outage(script, random.index(millis / 3), random);
    }
    int servers = script.get(RequestBalancerServerPool.SERVERS);
    if (random.chance(0.3)) {
      // A gap in the ids, all through the run.
      script =
          ifBearable(
              script, QueueingStationHealth.DOWN.strikes(random.index(servers / 2), 1, 0, millis));
    }
    int target = random.index(servers);
    int kind = random.index(KINDS);
    // Each trouble adds to the allowance, so one alone is the sharper test.
    int troubles = random.chance(0.5) ? 1 : random.nextInt(2, isLong ? 12 : 5);
    // The same server and the same kind come again more often than chance would have it.
    for (int left = troubles; left > 0; left--) {
      target = random.chance(0.5) ? target : random.index(servers);
      kind = random.chance(0.6) ? kind : random.index(KINDS);
      script = ifBearable(script, trouble(kind, target, Spell.draw(millis, random), random));
    }
    return script;
  }

  static TrafficScript ifBearable(TrafficScript script, FlowFault trouble) {
    TrafficScript more = script.with(trouble);
    return new RequestBalancerServerPool(more).isBearable() ? more : script;
  }

  /// One server after the other fails or leaves, until none is well for a while.
  static TrafficScript outage(TrafficScript calm, int fromMillis, SeededRandom random) {
    TrafficScript script = calm;
    int servers = calm.get(RequestBalancerServerPool.SERVERS);
    int stays = random.index(servers);
    double leavingRatio = random.index(3) / 2.0;
    for (int server = 0; server < servers; server++) {
      int from = fromMillis + random.index(500);
      script =
          script.with(
              server != stays && random.chance(leavingRatio)
                  ? QueueingStationHealth.DOWN.strikes(server, 1, from, 1_500)
                  : QueueingStationHealth.ERRORS.strikes(server, 100, from, 1_500));
    }
    return script;
  }

  /// Several small servers fail in the same way at the same time, as when they share a rack. The
  /// task lets at most a quarter of the workers fail, so the pool also needs large servers.
  private static TrafficScript correlated(SeededRandom random) {
    int count = random.nextInt(3, MAX_CORRELATED + 1);
    TrafficScript script =
        TrafficScript.read("servers.10_server-workers.2_large-servers.3_load.50")
            .onAnyDay(random)
            .with(RequestBalancerServerPool.FACTOR, count)
            .with(RequestBalancerServerPool.SECONDS, CORRELATED_SECONDS);
    RequestBalancerServerPool pool = new RequestBalancerServerPool(script);
    FlowFault fault = anyFault(random);
    for (int server = 0; server < pool.servers() && script.troubles().size() < count; server++) {
      if (pool.workers(server) == script.get(RequestBalancerServerPool.WORKERS)) {
        script = ifBearable(script, fault.at(server, 0, CORRELATED_SECONDS * 1_000));
      }
    }
    return script;
  }

  private static TrafficScript farm(SeededRandom random) {
    boolean isMixed = random.chance(0.3);
    int workers = isMixed ? random.nextInt(2, 5) : random.nextInt(3, 7);
    int rhythm = random.chance(0.7) ? 0 : random.nextInt(1, TrafficPattern.values().length);
    int mostBalancers =
        isMixed || random.chance(0.6)
            ? RequestBalancerServerPool.MIXED_BALANCERS
            : RequestBalancerServerPool.BALANCERS.stops().getLast();
    int mostStale =
        isMixed
            ? RequestBalancerServerPool.MIXED_STALE_MILLIS
            : RequestBalancerServerPool.MAX_STALE_MILLIS;
    TrafficScript script =
        TrafficScript.CALM
            .with(
                RequestBalancerServerPool.SERVERS,
                random.nextInt(
                    RequestBalancerServerPool.LEAST_WELL + 1,
                    RequestBalancerServerPool.MAX_SERVERS + 1))
            .with(RequestBalancerServerPool.WORKERS, workers)
            .with(RequestBalancerServerPool.RHYTHM, rhythm)
            .with(
                RequestBalancerServerPool.LOAD,
                TrafficPattern.at(rhythm).mostLoadPercent()
                    * random.nextInt(50, random.chance(0.7) ? 76 : 91)
                    / 100)
            .with(
                RequestBalancerServerPool.BALANCERS,
                random.chance(0.2) ? 1 : random.nextInt(1, mostBalancers + 1))
            .with(
                RequestBalancerServerPool.STALENESS,
                random.chance(0.3) ? 0 : random.nextInt(10, mostStale + 1));
    if (!isMixed && random.chance(0.4)) {
      // Here a balancer has the longest past with each server, and the least allowance for probes.
      return script
          .with(RequestBalancerServerPool.SERVERS, RequestBalancerServerPool.LEAST_WELL + 1)
          .with(RequestBalancerServerPool.BALANCERS, 1);
    }
    return isMixed
        ? script
            .with(RequestBalancerServerPool.LARGE, random.nextInt(1, 4))
            .with(
                RequestBalancerServerPool.FACTOR,
                random.nextInt(2, RequestBalancerServerPool.MAX_WORKERS / workers + 1))
        : script;
  }

  /// A fault of any kind, which the result applies to any server and period. Instant errors are the
  /// most frequent, since a server that fails instantly looks idle.
  static FlowFault anyFault(SeededRandom random) {
    return random.nextBoolean()
        ? QueueingStationHealth.ERRORS.strikes(0, 100, 0, 1)
        : trouble(random.index(KINDS), 0, new Spell(0, 1), random);
  }

  private static FlowFault trouble(int kind, int target, Spell spell, SeededRandom random) {
    int from = spell.from();
    int lasts = spell.lasts();
    return switch (kind) {
      case 0 ->
          QueueingStationHealth.SLOW.strikes(
              target, (int) random.scaled(2, RequestBalancerServerPool.MAX_SLOWNESS), from, lasts);
      case 1, 2 ->
          QueueingStationHealth.ERRORS.strikes(
              target,
              Math.min(100, random.nextInt(RequestBalancerServerPool.LEAST_ERROR_PERCENT, 150)),
              from,
              lasts);
      case 3 -> QueueingStationHealth.HANG.strikes(target, 1, from, lasts);
      default -> QueueingStationHealth.DOWN.strikes(target, 1, from, lasts);
    };
  }
}
