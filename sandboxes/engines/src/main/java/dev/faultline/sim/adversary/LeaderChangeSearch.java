package dev.faultline.sim.adversary;

import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import java.util.List;

/// Steers replicas through successive leaders with [LeaderChangeScript]s, after a first run that
/// learns the strategy's [ProtocolProfile]. A steered run that fails becomes a plan, and only the
/// run of that plan counts.
record LeaderChangeSearch(FuzzSpecFactory specs, SeededRandom random, FuzzBudget budget) {
  /// A steered run ends with its script. One in this many is repeated to check liveness.
  private static final int LIVENESS_ONE_IN = 32;

  private static final double DUPLICATE_RATIO = 0.7;

  /// Longer than any script.
  private static final long OPEN_MICROS = 3_600_000_000L;

  /// Searches until the session has used `events`, and returns true; or returns false if the
  /// strategy holds no elections.
  boolean search(long events) {
    FuzzSpec first = specs.draw(random);
    if (first.replicas().isEmpty()) {
      return false;
    }
    ProtocolProfile profile = new ProtocolProfile();
    SteeredRun probe = new SteeredRun(first);
    profile.learnFrom(probe, random);
    execute(first, probe);
    for (int turn = random.index(1 << 16);
        profile.hasElections() && budget.spent() < events && !budget.isOver();
        turn++) {
      FuzzSpec spec = specs.draw(random);
      SteeredRun run = new SteeredRun(spec);
      new LeaderChangeScript(run, profile, random).begin(turn);
      execute(spec, run);
    }
    return profile.hasElections();
  }

  private void execute(FuzzSpec spec, SteeredRun run) {
    NetworkModel network =
        new NetworkModel(
            run.hopMicros, run.hopMicros, 0, run.duplicates ? DUPLICATE_RATIO : 0, 0, 0, 0);
    Plan empty =
        new Plan(
            spec.sizes(),
            spec.bounds(),
            List.of(),
            new FaultPlan(network, List.of(), OPEN_MICROS, OPEN_MICROS + 1));
    long seed = random.nextLong();
    if (budget.fails(empty, seed, run) || run.checksLiveness || random.oneIn(LIVENESS_ONE_IN)) {
      budget.runAndCheck(run.toPlan(empty), seed, null);
    }
  }
}
