package dev.faultline.engine.traffic.requests;

import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.QueueingStationHealth;
import dev.faultline.sim.flow.TrafficScript;

/// Generates random scripts with every fault that the task allows.
final class RequestBalancerScriptGenerator {

  private static final int TYPICAL_REQUESTS = 3_500;
  private static final int MAX_REQUESTS = 9_000;
  private static final int MIN_SECONDS = 4;
  private static final int KINDS = 5;
  private static final int MAX_CORRELATED = 6;
  private static final int CORRELATED_SECONDS = 3;

  /// The start and duration of a fault, in milliseconds.
  private record Period(int from, int duration) {

    /// Long enough to see whether a recovered server gets requests.
    private static final int RECOVERY_MILLIS = 9_000;

    /// Nearly the whole run, long with a recovery, late in the run, or short.
    static Period draw(int millis, SeededRandom random) {
      int early = random.chance(0.3) ? 0 : random.index(1_000);
      int longest = Math.max(millis / 3, millis - RECOVERY_MILLIS);
      return switch (random.index(6)) {
        case 0 -> new Period(early, millis);
        case 1, 2 -> new Period(early, random.nextInt(longest * 2 / 3, longest));
        case 3, 4 -> new Period(random.nextInt(millis / 2, millis * 7 / 8), millis);
        default -> new Period(random.index(millis * 2 / 3), (int) random.scaled(200, millis / 3));
      };
    }
  }

  private RequestBalancerScriptGenerator() {}

  static TrafficScript draw(SeededRandom random, boolean isExtended) {
    if (random.oneIn(5)) {
      return correlated(random);
    }
    TrafficScript script = randomPool(random);
    boolean isLong = isExtended && random.chance(0.7);
    long wanted =
        (long)
            ((isLong ? MAX_REQUESTS : TYPICAL_REQUESTS)
                / new RequestBalancerServerPool(script).perSecond());
    int seconds =
        Math.clamp(wanted, MIN_SECONDS, RequestBalancerServerPool.SECONDS.stops().getLast());
    script = script.with(RequestBalancerServerPool.SECONDS, seconds);
    int millis = seconds * 1_000;
    if (random.chance(0.1)) {
      return outage(script, random.index(millis / 3), random);
    }
    int servers = script.get(RequestBalancerServerPool.SERVERS);
    if (random.chance(0.3)) {
      // A gap in the ids, all through the run.
      script =
          addIfTolerable(
              script, QueueingStationHealth.DOWN.strikes(random.index(servers / 2), 1, 0, millis));
    }
    int target = random.index(servers);
    int kind = random.index(KINDS);
    // Each fault adds to the allowance, so a single fault is the stricter test.
    int faultCount = random.chance(0.5) ? 1 : random.nextInt(2, isLong ? 12 : 5);
    // Repeats of the same server and kind are deliberately frequent.
    for (int left = faultCount; left > 0; left--) {
      target = random.chance(0.5) ? target : random.index(servers);
      kind = random.chance(0.6) ? kind : random.index(KINDS);
      script = addIfTolerable(script, newFault(kind, target, Period.draw(millis, random), random));
    }
    return script;
  }

  static TrafficScript addIfTolerable(TrafficScript script, FlowFault fault) {
    TrafficScript more = script.with(fault);
    return new RequestBalancerServerPool(more).isTolerable() ? more : script;
  }

  /// One server after the other fails or leaves, until none is healthy for a while.
  static TrafficScript outage(TrafficScript base, int fromMillis, SeededRandom random) {
    TrafficScript script = base;
    int servers = base.get(RequestBalancerServerPool.SERVERS);
    int survivor = random.index(servers);
    double leavingRatio = random.index(3) / 2.0;
    for (int server = 0; server < servers; server++) {
      int from = fromMillis + random.index(500);
      script =
          script.with(
              server != survivor && random.chance(leavingRatio)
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
    for (int server = 0; server < pool.servers() && script.faults().size() < count; server++) {
      if (pool.workers(server) == script.get(RequestBalancerServerPool.WORKERS)) {
        script = addIfTolerable(script, fault.at(server, 0, CORRELATED_SECONDS * 1_000));
      }
    }
    return script;
  }

  private static TrafficScript randomPool(SeededRandom random) {
    boolean isMixed = random.chance(0.3);
    int workers = isMixed ? random.nextInt(2, 5) : random.nextInt(3, 7);
    int pattern = random.chance(0.7) ? 0 : random.nextInt(1, TrafficPattern.values().length);
    int maxBalancers =
        isMixed || random.chance(0.6)
            ? RequestBalancerServerPool.MIXED_BALANCERS
            : RequestBalancerServerPool.BALANCERS.stops().getLast();
    int maxStale =
        isMixed
            ? RequestBalancerServerPool.MIXED_STALE_MILLIS
            : RequestBalancerServerPool.MAX_STALE_MILLIS;
    TrafficScript script =
        TrafficScript.CALM
            .with(
                RequestBalancerServerPool.SERVERS,
                random.nextInt(
                    RequestBalancerServerPool.MIN_HEALTHY + 1,
                    RequestBalancerServerPool.MAX_SERVERS + 1))
            .with(RequestBalancerServerPool.WORKERS, workers)
            .with(RequestBalancerServerPool.PATTERN, pattern)
            .with(
                RequestBalancerServerPool.LOAD,
                TrafficPattern.at(pattern).maxLoadPercent()
                    * random.nextInt(50, random.chance(0.7) ? 76 : 91)
                    / 100)
            .with(
                RequestBalancerServerPool.BALANCERS,
                random.chance(0.2) ? 1 : random.nextInt(1, maxBalancers + 1))
            .with(
                RequestBalancerServerPool.STALENESS,
                random.chance(0.3) ? 0 : random.nextInt(10, maxStale + 1));
    if (!isMixed && random.chance(0.4)) {
      // Here a balancer has the longest history with each server, and the least allowance for
      // probes.
      return script
          .with(RequestBalancerServerPool.SERVERS, RequestBalancerServerPool.MIN_HEALTHY + 1)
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
        : newFault(random.index(KINDS), 0, new Period(0, 1), random);
  }

  private static FlowFault newFault(int kind, int target, Period period, SeededRandom random) {
    int from = period.from();
    int duration = period.duration();
    return switch (kind) {
      case 0 ->
          QueueingStationHealth.SLOW.strikes(
              target,
              (int) random.scaled(2, RequestBalancerServerPool.MAX_SLOWNESS),
              from,
              duration);
      case 1, 2 ->
          QueueingStationHealth.ERRORS.strikes(
              target,
              Math.min(100, random.nextInt(RequestBalancerServerPool.MIN_ERROR_PERCENT, 150)),
              from,
              duration);
      case 3 -> QueueingStationHealth.HANG.strikes(target, 1, from, duration);
      default -> QueueingStationHealth.DOWN.strikes(target, 1, from, duration);
    };
  }
}
