package dev.faultline.engine.cache.edge;

import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.FuzzSpec;
import java.util.List;
import java.util.Optional;

/// The fuzzing workload: two or three users, and an origin that sends any headers, changes them,
/// purges and fails.
final class EdgeFuzzSpec implements FuzzSpec {

  private static final int MAX_ASKED = 24;
  private static final int USUALLY_ASKED = 10;
  private static final int LARGEST_CROWD = 80;

  /// Lifetimes are seconds, where hops are milliseconds.
  private static final int SLOWNESS = 20;

  private final SeededRandom random;
  private final EdgeTopology cast;
  private final CacheHeaderGenerator site;
  private boolean hasPage;

  EdgeFuzzSpec(SeededRandom random) {
    this.random = random;
    cast = new EdgeTopology(2 + random.index(2));
    site =
        new CacheHeaderGenerator(random, "/a", HttpCachingFeature.STALE, HttpCachingFeature.STALE);
  }

  @Override
  public List<Integer> sizes() {
    return cast.sizes();
  }

  @Override
  public int mostAsked() {
    return MAX_ASKED;
  }

  @Override
  public int usuallyAsked() {
    return USUALLY_ASKED;
  }

  @Override
  public Operation ask(long atMicros) {
    int roll = hasPage ? random.index(12) : 0;
    hasPage = true;
    return switch (roll) {
      case 0 -> new Operation(atMicros, cast.origin(), site.page());
      case 1 -> new Operation(atMicros, cast.origin(), "purge " + site.url);
      case 2 -> new Operation(atMicros, random.index(cast.users()), "POST " + site.url);
      default -> new Operation(atMicros, random.index(cast.users()), site.get());
    };
  }

  @Override
  public NetworkModel network() {
    return EdgePlanBuilder.NETWORK;
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public int slowness() {
    return SLOWNESS;
  }

  @Override
  public Optional<Plan> play() {
    EdgePlanBuilder script = new EdgePlanBuilder(random, cast);
    int roll = random.index(100);
    if (roll == 0) {
      return Optional.of(EdgeConcurrentRequestScenarios.hot(script, LARGEST_CROWD));
    }
    return Optional.of(
        switch (roll % 9) {
          case 0 ->
              EdgeSequentialRequestScenarios.headers(
                  script,
                  HttpCachingFeature.STALE,
                  script.any(List.of(HttpCachingFeature.values())));
          case 1 ->
              random.nextBoolean()
                  ? EdgeSequentialRequestScenarios.outage(script)
                  : EdgeSequentialRequestScenarios.race(script);
          case 2, 3 -> EdgeConcurrentRequestScenarios.mixed(script, HttpCachingFeature.STALE);
          case 4 -> OriginFetchRaceScenarios.overtaking(script);
          case 5 ->
              random.nextBoolean()
                  ? OriginFetchRaceScenarios.revisions(script)
                  : OriginFetchRaceScenarios.windows(script);
          default -> EdgeConcurrentRequestScenarios.anything(script);
        });
  }

  @Override
  public long patienceMicros() {
    return EdgePlanBuilder.PATIENCE_MICROS;
  }
}
