package dev.faultline.sim.replay;

import dev.faultline.sim.Fault;
import dev.faultline.sim.Measurement;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Makes a failing run smaller, until no fault, loss or operation can be left out of it: removal of
/// ever smaller chunks, down to single parts, after A. Zeller & R. Hildebrandt, *Simplifying and
/// isolating failure-inducing input* (IEEE TSE 28(2), 2002). What is left is minimal, and not
/// always the shortest: another failure may need fewer parts. [RemovableReplayParts] defines the
/// *parts*. Further passes combine a removal with a change that makes up for it.
///
/// The work is bounded in simulated events and metered steps, never by a clock: the same run
/// shrinks to the same result on every machine.
public final class Shrinker {

  /// The cost of an event, in steps.
  private static final int EVENT_STEPS = 20;

  /// Above this many parts, removals are not combined with other changes.
  private static final int MAX_PAIRED = 100;

  /// The maximum number of writes and syncs assumed for a removed part.
  private static final int MAX_IO_STEPS = 6;

  private final Runs runs;
  private final long maxSteps;
  private long steps;
  private int attempts;

  /// Runs the failing strategy.
  @FunctionalInterface
  public interface Runs {
    RunResult run(RunSpec spec, boolean recorded);
  }

  /// A shrunk run.
  ///
  /// @param result its result, with the trace
  /// @param isMinimal whether no part can be removed; false if the budget ran out first
  /// @param attempts the number of runs executed
  public record ShrinkResult(
      ReplayableRun replay, RunResult result, boolean isMinimal, int attempts) {}

  /// @param maxSteps the bound on the work, in metered steps
  public Shrinker(Runs runs, long maxSteps) {
    this.runs = runs;
    this.maxSteps = maxSteps;
  }

  /// Shrinks the failing run of `plan` and `seed`.
  ///
  /// @return empty if the run does not fail reproducibly, or has too many draws to encode
  public Optional<ShrinkResult> shrink(String role, String family, Plan plan, long seed) {
    RandomSource source = RandomSource.recording(seed);
    RunResult first = run(new RunSpec(role, family, plan, source), false);
    RunOutcome outcome = first.outcome();
    ReplayableRun original = new ReplayableRun(role, family, plan, source.recordedDraws());
    if (!isFailure(outcome) || !original.isEncodable()) {
      return Optional.empty();
    }
    // A budget is set for the whole workload. A correct solution may exceed it on a part.
    boolean exceedsBudget = first.measurements().stream().anyMatch(Measurement::exceedsLimit);
    boolean isTooCostly = outcome instanceof RunOutcome.Stopped && isExhausted();
    if (exceedsBudget || isTooCostly) {
      return original.encode().length() > ReplayableRun.MAX_CHARACTERS
          ? Optional.empty()
          : record(original, outcome, false);
    }
    if (!fails(original, outcome)) {
      return Optional.empty();
    }
    ReplayableRun best = original;
    ReplayableRun before;
    do {
      before = best;
      RemovableReplayParts parts =
          new RemovableReplayParts(simplifyDraws(lowerBounds(best, outcome), outcome));
      best = removeRootEvents(parts.only(minimize(parts, outcome)), outcome);
      best = crashEarlier(removeWithTimeShift(best, outcome), outcome);
    } while (!best.equals(before) && steps < maxSteps);
    return record(best, outcome, steps < maxSteps);
  }

  /// Runs `best` once more with a trace, and returns the result if it still fails in the same way.
  private Optional<ShrinkResult> record(ReplayableRun best, RunOutcome outcome, boolean isMinimal) {
    // Replay from the encoded text, as a shared link would.
    ReplayableRun decoded = ReplayableRun.decode(best.encode());
    RunResult result = run(decoded.spec(), true);
    return isSameFailure(outcome, result.outcome())
        ? Optional.of(new ShrinkResult(decoded, result, isMinimal, attempts))
        : Optional.empty();
  }

  /// The cost of a run against the shrinking budget.
  public static long cost(RunResult run) {
    return run.steps() + EVENT_STEPS * run.events();
  }

  /// Whether the budget is used up.
  public boolean isExhausted() {
    return steps >= maxSteps;
  }

  /// Makes ordinary delays equal and drops the programs' recorded random numbers, if the failure is
  /// preserved.
  private ReplayableRun simplifyDraws(ReplayableRun replay, RunOutcome outcome) {
    RecordedRandomDraws all = rerecord(replay, false, outcome).orElse(replay).draws();
    NetworkModel network = replay.plan().faults().network();
    ReplayableRun uniform = replay.with(all.withEqualDelays(network));
    // Changed delays shift send times, so outcomes are matched by message number and re-recorded.
    ReplayableRun simplified = rerecord(uniform, true, outcome).orElse(replay);
    ReplayableRun withoutRandoms = simplified.with(simplified.draws().withoutRandoms());
    return withoutRandoms.equals(simplified) || fails(withoutRandoms, outcome)
        ? withoutRandoms
        : simplified;
  }

  /// Lowers each bound to the smallest tried value that preserves the failure. Tries all small
  /// values, and large ones sparsely.
  private ReplayableRun lowerBounds(ReplayableRun replay, RunOutcome outcome) {
    ReplayableRun best = replay;
    for (int index = 0; index < replay.plan().bounds().size(); index++) {
      int planned = replay.plan().bounds().get(index);
      boolean isLower = false;
      for (int bound = 1; !isLower && bound < planned && steps < maxSteps; bound += 1 + bound / 8) {
        ReplayableRun candidate = best.with(best.plan().withBound(index, bound));
        isLower = fails(candidate, outcome);
        best = isLower ? candidate : best;
      }
      if (!isLower && planned > 1) {
        best = lowerBoundAndRemovePart(best, index, outcome);
      }
    }
    return best;
  }

  /// Lowers a bound by one and removes one part together: the requests that fill a cache of four
  /// are one too many for a cache of three.
  private ReplayableRun lowerBoundAndRemovePart(
      ReplayableRun replay, int index, RunOutcome outcome) {
    int bound = replay.plan().bounds().get(index) - 1;
    RemovableReplayParts parts =
        new RemovableReplayParts(replay.with(replay.plan().withBound(index, bound)));
    List<Integer> all = parts.all();
    for (int part : all.size() <= MAX_PAIRED ? all : List.<Integer>of()) {
      if (steps >= maxSteps) {
        break;
      }
      ReplayableRun candidate = parts.only(all.stream().filter(other -> other != part).toList());
      if (fails(candidate, outcome)) {
        return candidate;
      }
    }
    return replay;
  }

  /// Removes parts while matching later messages by position, since their times may shift, for
  /// example when a delay is removed.
  private ReplayableRun removeWithTimeShift(ReplayableRun replay, RunOutcome outcome) {
    ReplayableRun best = replay;
    ReplayableRun all = rerecord(replay, false, outcome).orElse(replay);
    int count = new RemovableReplayParts(all).all().size();
    for (int part = count - 1; part >= 0 && steps < maxSteps; part--) {
      int removed = part;
      RemovableReplayParts parts = new RemovableReplayParts(all);
      List<Integer> others = parts.all().stream().filter(other -> other != removed).toList();
      Optional<ReplayableRun> candidate = rerecord(parts.only(others), true, outcome);
      if (candidate.isPresent()) {
        all = candidate.get();
        best = all;
      }
    }
    return best;
  }

  /// Removes requests and crashes, renumbering the other faults so that they keep their targets.
  private ReplayableRun removeRootEvents(ReplayableRun replay, RunOutcome outcome) {
    if (replay.plan().faults().faults().stream().noneMatch(PlanReducer::isOrdinal)) {
      return replay;
    }
    ReplayableRun best = replay;
    List<TraceEvent> events = events(best);
    for (int root = events.size() - 1; root >= 0 && steps < maxSteps; root--) {
      if (root < events.size() && PlanReducer.isRoot(events.get(root))) {
        ReplayableRun candidate = best.with(new PlanReducer(events, root).reduce(best.plan()));
        boolean isSmaller =
            new RemovableReplayParts(candidate).all().size()
                < new RemovableReplayParts(best).all().size();
        if (isSmaller && fails(candidate, outcome)) {
          best = candidate;
          events = events(best);
        }
      }
    }
    return best;
  }

  private List<TraceEvent> events(ReplayableRun replay) {
    Trace trace = run(replay.spec(), true).trace();
    return trace == null ? List.of() : trace.events();
  }

  /// Removes parts while moving I/O crashes earlier, to make up for the removed writes and syncs.
  private ReplayableRun crashEarlier(ReplayableRun replay, RunOutcome outcome) {
    ReplayableRun best = replay;
    int count = new RemovableReplayParts(best).all().size();
    boolean hasIoCrash =
        replay.plan().faults().faults().stream().anyMatch(Fault.CrashAtIo.class::isInstance);
    for (int part = count - 1; part >= 0 && hasIoCrash && count <= MAX_PAIRED; part--) {
      int removed = part;
      RemovableReplayParts parts = new RemovableReplayParts(best);
      ReplayableRun candidate =
          parts.only(parts.all().stream().filter(other -> other != removed).toList());
      for (int by = 1; by <= MAX_IO_STEPS && steps < maxSteps; by++) {
        ReplayableRun earlier = candidate.with(crashEarlier(candidate.plan(), by));
        if (fails(earlier, outcome)) {
          best = earlier;
          break;
        }
      }
    }
    return best;
  }

  private static Plan crashEarlier(Plan plan, int by) {
    List<Fault> faults =
        plan.faults().faults().stream()
            .map(fault ->
                fault instanceof Fault.CrashAtIo(int node, int step, Fault.Moment at, long down)
                    ? new Fault.CrashAtIo(node, Math.max(0, step - by), at, down)
                    : fault)
            .toList();
    return plan.with(plan.faults().with(faults));
  }

  /// Re-records the draws of a run; empty if the failure changes or there are too many draws.
  private Optional<ReplayableRun> rerecord(
      ReplayableRun replay, boolean byPosition, RunOutcome outcome) {
    RandomSource source = RandomSource.rerecording(replay.draws(), byPosition);
    RunSpec spec = new RunSpec(replay.role(), replay.family(), replay.plan(), source);
    return isSameFailure(outcome, run(spec, false).outcome())
        ? Optional.of(replay.with(source.recordedDraws())).filter(ReplayableRun::isEncodable)
        : Optional.empty();
  }

  /// Returns the numbers of the parts that the failure needs (delta debugging).
  private List<Integer> minimize(RemovableReplayParts parts, RunOutcome outcome) {
    // Start from the end, so that the earlier of two equivalent parts is kept.
    List<Integer> kept = parts.all().reversed();
    int chunk = Math.max(1, kept.size());
    while (steps < maxSteps) {
      int before = kept.size();
      for (int from = 0; from < kept.size() && steps < maxSteps; ) {
        List<Integer> fewer = new ArrayList<>(kept.subList(0, from));
        fewer.addAll(kept.subList(Math.min(from + chunk, kept.size()), kept.size()));
        if (fails(parts.only(fewer), outcome)) {
          kept = fewer;
        } else {
          from += chunk;
        }
      }
      if (chunk == 1 && kept.size() == before) {
        break;
      }
      chunk = Math.max(1, chunk / 2);
    }
    return kept;
  }

  private boolean fails(ReplayableRun replay, RunOutcome outcome) {
    return isSameFailure(outcome, run(replay.spec(), false).outcome());
  }

  private RunResult run(RunSpec spec, boolean recorded) {
    RunResult result = runs.run(spec, recorded);
    steps += cost(result);
    attempts++;
    return result;
  }

  private static boolean isFailure(RunOutcome outcome) {
    return switch (outcome) {
      case RunOutcome.Broken _ -> true;
      case RunOutcome.Stopped stopped ->
          stopped.why() == RunOutcome.StopReason.STEPS
              || stopped.why() == RunOutcome.StopReason.THREW;
      case RunOutcome.Passed _, RunOutcome.Inconclusive _ -> false;
    };
  }

  /// Whether two runs failed for the same reason.
  public static boolean isSameFailure(RunOutcome one, RunOutcome other) {
    if (one instanceof RunOutcome.Broken violation && other instanceof RunOutcome.Broken second) {
      return violation.property().equals(second.property());
    }
    return one instanceof RunOutcome.Stopped stopped
        && other instanceof RunOutcome.Stopped second
        && stopped.why() == second.why()
        && stopped.handler().equals(second.handler());
  }
}
