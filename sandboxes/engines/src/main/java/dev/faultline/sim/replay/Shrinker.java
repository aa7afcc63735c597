package dev.faultline.sim.replay;

import dev.faultline.sim.Fault;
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
/// always the shortest: another failure may need fewer parts.
///
/// The work is bounded in simulated events and metered steps, never by a clock: the same run is
/// shrunk to the same, on every machine.
public final class Shrinker {

  /// What an event costs, in steps.
  private static final int EVENT_STEPS = 20;

  /// Of a run with more parts, none is left out together with a lower bound.
  private static final int MAX_PAIRED = 100;

  /// What is left out may have written and synced so often.
  private static final int MAX_IO_STEPS = 6;

  private final Runs runs;
  private final long maxSteps;
  private long steps;
  private int tried;

  /// Makes runs of the strategy that failed.
  @FunctionalInterface
  public interface Runs {
    RunResult run(RunSpec setting, boolean recorded);
  }

  /// What a run was shrunk to.
  ///
  /// @param result of the smaller run, with its trace
  /// @param isMinimal whether nothing can be left out; false where the bound on the work was
  ///   reached first
  /// @param tried how many runs it took
  public record Shrunk(ReplayableRun replay, RunResult result, boolean isMinimal, int tried) {}

  /// @param maxSteps the bound on the work, in metered steps
  public Shrinker(Runs runs, long maxSteps) {
    this.runs = runs;
    this.maxSteps = maxSteps;
  }

  /// Shrinks the failing run that `plan` and `seed` make.
  ///
  /// @return empty when the run does not fail, or not in the same way each time, or drew too much
  ///   to be written down
  public Optional<Shrunk> shrink(String role, String family, Plan plan, long seed) {
    RandomSource chance = RandomSource.writtenDown(seed);
    RunOutcome outcome = run(new RunSpec(role, family, plan, chance), false).outcome();
    ReplayableRun whole = new ReplayableRun(role, family, plan, chance.drawn());
    if (!isFailure(outcome) || !whole.isShort() || !fails(whole, outcome)) {
      return Optional.empty();
    }
    ReplayableRun small = whole;
    ReplayableRun before;
    do {
      before = small;
      RemovableReplayParts parts =
          new RemovableReplayParts(calmer(tighter(small, outcome), outcome));
      small = excised(parts.only(fewest(parts, outcome)), outcome);
      small = sooner(shifted(small, outcome), outcome);
    } while (!small.equals(before) && steps < maxSteps);
    boolean isMinimal = steps < maxSteps;
    // As a stranger would make it: from its text.
    ReplayableRun decoded = ReplayableRun.decode(small.encode());
    RunResult result = run(decoded.setting(), true);
    return isSame(outcome, result.outcome())
        ? Optional.of(new Shrunk(decoded, result, isMinimal, tried))
        : Optional.empty();
  }

  /// What a run counts towards the bound on the work.
  public static long cost(RunResult run) {
    return run.steps() + EVENT_STEPS * run.events();
  }

  /// Whether the bound on the work is reached.
  public boolean isSpent() {
    return steps >= maxSteps;
  }

  /// With ordinary delays that are all alike, and with programs that draw from a public stream,
  /// where the run still fails in the same way.
  private ReplayableRun calmer(ReplayableRun replay, RunOutcome outcome) {
    RecordedRandomDraws all = rewritten(replay, false, outcome).orElse(replay).draws();
    NetworkModel network = replay.plan().faults().network();
    ReplayableRun even = replay.with(all.withEqualDelays(network));
    // Other delays, other times: each message keeps its fate by its number, and gets a new time.
    ReplayableRun calm = rewritten(even, true, outcome).orElse(replay);
    ReplayableRun open = calm.with(calm.draws().withoutRandoms());
    return open.equals(calm) || fails(open, outcome) ? open : calm;
  }

  /// With each bound at the lowest of those tried at which the run still fails in the same way: all
  /// low ones are, and ever fewer of the high ones.
  private ReplayableRun tighter(ReplayableRun replay, RunOutcome outcome) {
    ReplayableRun tight = replay;
    for (int index = 0; index < replay.plan().bounds().size(); index++) {
      int planned = replay.plan().bounds().get(index);
      boolean isLower = false;
      for (int bound = 1; !isLower && bound < planned && steps < maxSteps; bound += 1 + bound / 8) {
        ReplayableRun less = tight.with(tight.plan().withBound(index, bound));
        isLower = fails(less, outcome);
        tight = isLower ? less : tight;
      }
      if (!isLower && planned > 1) {
        tight = tighterByOne(tight, index, outcome);
      }
    }
    return tight;
  }

  /// With one bound lower by one and one part less, where it takes both: what fills a cache of four
  /// is one request too many for a cache of three.
  private ReplayableRun tighterByOne(ReplayableRun replay, int index, RunOutcome outcome) {
    int bound = replay.plan().bounds().get(index) - 1;
    RemovableReplayParts parts =
        new RemovableReplayParts(replay.with(replay.plan().withBound(index, bound)));
    List<Integer> all = parts.all();
    for (int part : all.size() <= MAX_PAIRED ? all : List.<Integer>of()) {
      if (steps >= maxSteps) {
        break;
      }
      ReplayableRun less = parts.only(all.stream().filter(other -> other != part).toList());
      if (fails(less, outcome)) {
        return less;
      }
    }
    return replay;
  }

  /// Without those parts that can be left out where all that is sent later keeps its fate though
  /// its time shifts: as when a message is late no more. The same, where there are none.
  private ReplayableRun shifted(ReplayableRun replay, RunOutcome outcome) {
    ReplayableRun small = replay;
    ReplayableRun all = rewritten(replay, false, outcome).orElse(replay);
    int count = new RemovableReplayParts(all).all().size();
    for (int part = count - 1; part >= 0 && steps < maxSteps; part--) {
      int left = part;
      RemovableReplayParts parts = new RemovableReplayParts(all);
      List<Integer> others = parts.all().stream().filter(other -> other != left).toList();
      Optional<ReplayableRun> less = rewritten(parts.only(others), true, outcome);
      if (less.isPresent()) {
        all = less.get();
        small = all;
      }
    }
    return small;
  }

  /// Without those requests and crashes that can be left out where all other faults still strike
  /// what they struck.
  private ReplayableRun excised(ReplayableRun replay, RunOutcome outcome) {
    if (replay.plan().faults().faults().stream().noneMatch(PlanReducer::counts)) {
      return replay;
    }
    ReplayableRun small = replay;
    List<TraceEvent> events = events(small);
    for (int root = events.size() - 1; root >= 0 && steps < maxSteps; root--) {
      if (root < events.size() && PlanReducer.isRoot(events.get(root))) {
        ReplayableRun less = small.with(new PlanReducer(events, root).from(small.plan()));
        boolean isLess =
            new RemovableReplayParts(less).all().size()
                < new RemovableReplayParts(small).all().size();
        if (isLess && fails(less, outcome)) {
          small = less;
          events = events(small);
        }
      }
    }
    return small;
  }

  private List<TraceEvent> events(ReplayableRun replay) {
    Trace trace = run(replay.setting(), true).trace();
    return trace == null ? List.of() : trace.events();
  }

  /// Without those parts that can be left out where nodes crash so many writes and syncs earlier as
  /// there are fewer then.
  private ReplayableRun sooner(ReplayableRun replay, RunOutcome outcome) {
    ReplayableRun small = replay;
    int count = new RemovableReplayParts(small).all().size();
    boolean strikes =
        replay.plan().faults().faults().stream().anyMatch(Fault.CrashAtIo.class::isInstance);
    for (int part = count - 1; part >= 0 && strikes && count <= MAX_PAIRED; part--) {
      int left = part;
      RemovableReplayParts parts = new RemovableReplayParts(small);
      ReplayableRun less = parts.only(parts.all().stream().filter(other -> other != left).toList());
      for (int by = 1; by <= MAX_IO_STEPS && steps < maxSteps; by++) {
        ReplayableRun earlier = less.with(sooner(less.plan(), by));
        if (fails(earlier, outcome)) {
          small = earlier;
          break;
        }
      }
    }
    return small;
  }

  private static Plan sooner(Plan plan, int by) {
    List<Fault> faults =
        plan.faults().faults().stream()
            .map(fault ->
                fault instanceof Fault.CrashAtIo(int node, int step, Fault.Moment at, long down)
                    ? new Fault.CrashAtIo(node, Math.max(0, step - by), at, down)
                    : fault)
            .toList();
    return plan.with(plan.faults().with(faults));
  }

  /// The same run with its draws written down anew; empty when it no longer fails so, or drew too
  /// much.
  private Optional<ReplayableRun> rewritten(
      ReplayableRun replay, boolean byPosition, RunOutcome outcome) {
    RandomSource chance = RandomSource.rewritten(replay.draws(), byPosition);
    RunSpec setting = new RunSpec(replay.role(), replay.family(), replay.plan(), chance);
    return isSame(outcome, run(setting, false).outcome())
        ? Optional.of(replay.with(chance.drawn())).filter(ReplayableRun::isShort)
        : Optional.empty();
  }

  private List<Integer> fewest(RemovableReplayParts parts, RunOutcome outcome) {
    // From the end, so that of two that would do the earlier stays.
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
    return isSame(outcome, run(replay.setting(), false).outcome());
  }

  private RunResult run(RunSpec setting, boolean recorded) {
    RunResult result = runs.run(setting, recorded);
    steps += cost(result);
    tried++;
    return result;
  }

  private static boolean isFailure(RunOutcome outcome) {
    return switch (outcome) {
      case RunOutcome.Broken _ -> true;
      case RunOutcome.Stopped stopped ->
          stopped.why() == RunOutcome.Why.STEPS || stopped.why() == RunOutcome.Why.THREW;
      case RunOutcome.Passed _, RunOutcome.Inconclusive _ -> false;
    };
  }

  /// Whether two runs failed for the same reason.
  public static boolean isSame(RunOutcome one, RunOutcome other) {
    if (one instanceof RunOutcome.Broken broken && other instanceof RunOutcome.Broken again) {
      return broken.property().equals(again.property());
    }
    return one instanceof RunOutcome.Stopped stopped
        && other instanceof RunOutcome.Stopped again
        && stopped.why() == again.why()
        && stopped.handler().equals(again.handler());
  }
}
