package dev.faultline.sim.adversary;

import dev.faultline.sim.CodeProbes;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Searches for a run in which a strategy violates a property, with tactics that share one event
/// budget: random plans and their mutations ([CoverageGuidedFuzzTactic]), faults injected during a
/// run ([OnlineFaultFuzzTactic]), ever longer outages ([LongOutageFuzzTactic]), no faults
/// ([FaultFreeFuzzTactic]), and an engine's scripted scenarios ([ScriptedFuzzTactic]).
///
/// If the role has [LimitScenarios], a [LimitSearch] follows.
///
/// What is tried depends on the seed and on the strategy, and on nothing else; and a hunt ends
/// after so many events, never after so much time. So the same code is hunted down in the same run.
public final class Fuzzer {

  /// What stands in the place of a family where the adversary is at work.
  public static final String FAMILY = "storm";

  /// How long one hunt is.
  public static final int EVENTS = 25_000;

  /// How long it is when nobody waits for it. Then worlds may be such as take long, too.
  public static final int LONG_EVENTS = 19 * EVENTS;

  /// Of a long session in a role with [LimitScenarios], the tactics get at most this many events.
  private static final int MAX_TACTIC_EVENTS = 5 * EVENTS;

  /// The [LimitSearch] that follows gets about this many.
  private static final int MAX_LIMIT_EVENTS = 5 * EVENTS / 2;

  private static final RandomStreamName STREAM = RandomStreamName.of("adversary");
  private static final RandomStreamName LIMITS = RandomStreamName.of("limits");

  private final String role;
  private final FuzzSpecFactory arena;
  private final SeedPlanCorpus repertoire;
  private final Runs runs;
  private final Runs plain;
  private final long stepBudget;

  /// Makes runs of a strategy.
  @FunctionalInterface
  public interface Runs {
    RunResult run(RunSpec setting, RunOptions options);
  }

  /// What came of a hunt.
  ///
  /// @param outcome passed where nothing broke
  /// @param digest over all runs
  /// @param runs how many were made
  /// @param events that they had together
  /// @param maxSteps the most metered steps that one of them used
  /// @param last the plan of the last run, which is the one that broke if any has
  /// @param seed of its chance
  /// @param threshold the size from which the failing scenario fails; null if there is none
  public record Found(
      RunOutcome outcome,
      long digest,
      int runs,
      long events,
      long maxSteps,
      Plan last,
      long seed,
      @Nullable FailureThreshold threshold) {

    /// One without a threshold.
    public Found(
        RunOutcome outcome,
        long digest,
        int runs,
        long events,
        long maxSteps,
        Plan last,
        long seed) {
      this(outcome, digest, runs, events, maxSteps, last, seed, null);
    }
  }

  /// @param runs of the strategy that is hunted
  /// @param plain runs of the engine's own strategy: what it does not survive is our fault, and
  ///   nobody is blamed for it
  /// @param stepBudget metered steps for one run
  /// @throws IllegalArgumentException when the adversary can do nothing to the role
  public Fuzzer(Engine engine, String role, Runs runs, Runs plain, long stepBudget) {
    arena =
        Fuzzable.arena(engine, role)
            .orElseThrow(() -> new IllegalArgumentException("role " + role + " has no arena"));
    this.role = role;
    this.runs = runs;
    this.plain = plain;
    this.stepBudget = stepBudget;
    repertoire = new SeedPlanCorpus(engine, role, arena);
  }

  /// Hunts for so many events, or until something breaks.
  public Found hunt(long seed, int events) {
    return hunt(seed, events, ValueDictionary.EDGES_ONLY);
  }

  /// The same for instrumented code, whose constants are known.
  public Found hunt(long seed, int events, ValueDictionary dictionary) {
    CodeProbes.beginSession();
    LimitScenarios limits = arena.limits();
    boolean hasLimits = !limits.equals(LimitScenarios.NONE);
    int tacticEvents = hasLimits ? Math.min(events, MAX_TACTIC_EVENTS) : events;
    FuzzBudget budget = new FuzzBudget(role, runs, plain, stepBudget, tacticEvents);
    runTactics(seed, budget);
    if (hasLimits) {
      new LimitSearch(limits, dictionary, SeededRandom.stream(seed, LIMITS), budget)
          .search(Math.min(events, MAX_LIMIT_EVENTS));
    }
    return budget.found();
  }

  private void runTactics(long seed, FuzzBudget budget) {
    List<FuzzTactic> tactics = tactics(SeededRandom.stream(seed, STREAM));
    long[] spent = new long[tactics.size()];
    do {
      int next = 0;
      for (int i = 1; i < spent.length; i++) {
        boolean isBehind =
            spent[i] * tactics.get(next).share() < spent[next] * tactics.get(i).share();
        next = isBehind ? i : next;
      }
      long before = budget.spent();
      tactics.get(next).attempt(budget);
      spent[next] += budget.spent() - before;
    } while (!budget.isOver());
  }

  /// Those that can do something in this arena.
  private List<FuzzTactic> tactics(SeededRandom random) {
    FuzzSpec sample = arena.draw(random);
    long hop = sample.network().minDelayMicros();
    if (hop < FuzzSpec.LEAST_HOP_MICROS) {
      throw new IllegalArgumentException(
          "role %s: a hop of %d us is too short for the adversary; make it %d us or more"
              .formatted(role, hop, FuzzSpec.LEAST_HOP_MICROS));
    }
    List<FuzzTactic> tactics = new ArrayList<>();
    tactics.add(new CoverageGuidedFuzzTactic(arena, repertoire, random));
    if (!RandomPlanGenerator.isAlone(sample)) {
      tactics.add(new OnlineFaultFuzzTactic(arena, random));
      tactics.add(new FaultFreeFuzzTactic(arena, random));
    }
    if (sample.nodeCount() > 1 && !sample.isConnected()) {
      tactics.add(new LongOutageFuzzTactic(arena, random));
    }
    if (sample.play().isPresent()) {
      tactics.add(new ScriptedFuzzTactic(arena, random));
    }
    return tactics;
  }
}
