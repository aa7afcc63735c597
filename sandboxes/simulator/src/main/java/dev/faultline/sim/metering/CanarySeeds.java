package dev.faultline.sim.metering;

import dev.faultline.sim.Property;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sentence;
import java.util.random.RandomGenerator;

/// Seeds of runs that no strategy passes. A supervisor mixes such runs among others and expects
/// them to fail, which exposes a runner whose verdicts a strategy controls.
///
/// One seed in four billion is a canary, determined by its value alone; no other run uses such a
/// seed. The run is like any other of its family, but is reported as a violation when it ends.
public final class CanarySeeds {

  /// The property that a canary run violates.
  public static final String PROPERTY = "canary";

  private static final int MARK = 0x5EED_CA6E;
  private static final Sentence MESSAGE = Sentence.of("broken.canary");

  private CanarySeeds() {}

  /// Whether a run with this seed fails, whatever the strategy does.
  public static boolean isCanary(long seed) {
    return (int) SeededRandom.mix(seed) == MARK;
  }

  /// A random canary seed.
  public static long seed(RandomGenerator random) {
    long mixed = (random.nextLong() << Integer.SIZE) | Integer.toUnsignedLong(MARK);
    return SeededRandom.unmix(mixed);
  }

  /// The result of `run`, changed to a canary violation.
  public static RunResult violation(RunResult run) {
    int last = (int) Math.max(0, run.events() - 1);
    return new RunResult(
        new RunOutcome.Broken(PROPERTY, Property.Kind.SAFETY, last, MESSAGE),
        run.digest(),
        run.events(),
        run.steps(),
        run.faultsPlanned(),
        run.faultsArmed(),
        run.trace());
  }
}
