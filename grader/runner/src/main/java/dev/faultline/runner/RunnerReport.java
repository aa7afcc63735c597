package dev.faultline.runner;

import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Sentence;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/// A runner's report on its job, sent in this order: progress, an optional search and the end of
/// each family, at most one recording, then exactly one of the last four variants.
public sealed interface RunnerReport {

  /// `done` runs of family `family` ended well.
  record Progress(int family, int done) implements RunnerReport {}

  /// The search or the hunts of family `family`, which ends next, found nothing broken.
  ///
  /// @param states how many states or runs it looked at
  /// @param isWhole whether these are all that there are
  /// @param says how much was searched, and why no more
  record Searched(int family, int states, boolean isWhole, Sentence says) implements RunnerReport {}

  /// Family `family` ended: all its runs passed, or the last of them did not.
  ///
  /// @param digests of the runs that were made, in order
  /// @param maxSteps the most metered steps that one of them used
  /// @param events how many events they had together
  /// @param armedRuns in how many of them every planned fault was armed
  /// @param outcome of the last run
  /// @param output of the first visible run that printed anything; empty if none did
  /// @param executedLines the line probes that its runs reached, as [BitSet#toLongArray] gives
  ///   them; empty if they are not reported
  record FamilyEnded(
      int family,
      List<Long> digests,
      long maxSteps,
      long events,
      int armedRuns,
      RunOutcome outcome,
      String output,
      List<Long> executedLines)
      implements RunnerReport {
    public FamilyEnded {
      digests = List.copyOf(digests);
      executedLines = List.copyOf(executedLines);
    }

    /// One without output.
    public FamilyEnded(
        int family,
        List<Long> digests,
        long maxSteps,
        long events,
        int armedRuns,
        RunOutcome outcome) {
      this(family, digests, maxSteps, events, armedRuns, outcome, "", List.of());
    }

    /// The same with what was printed, and the line probes that were reached.
    public FamilyEnded with(String printed, BitSet lines) {
      List<Long> words = Arrays.stream(lines.toLongArray()).boxed().toList();
      return new FamilyEnded(family, digests, maxSteps, events, armedRuns, outcome, printed, words);
    }

    /// The line probes that its runs reached.
    public BitSet lines() {
      return BitSet.valueOf(executedLines.stream().mapToLong(Long::longValue).toArray());
    }

    /// The same of family `other`.
    public FamilyEnded ofFamily(int other) {
      return new FamilyEnded(
          other, digests, maxSteps, events, armedRuns, outcome, output, executedLines);
    }
  }

  /// The first failing run that may be shown.
  ///
  /// @param run index within the family, from 0
  /// @param output what the strategy printed in that run
  record Recorded(int family, int run, String traceJson, int brokenAt, Sentence says, String output)
      implements RunnerReport {

    /// One without output.
    public Recorded(int family, int run, String traceJson, int brokenAt, Sentence says) {
      this(family, run, traceJson, brokenAt, says, "");
    }

    /// The same of family `other`.
    public Recorded ofFamily(int other) {
      return new Recorded(other, run, traceJson, brokenAt, says, output);
    }
  }

  /// The one answer to a {@link SingleRunRequest}.
  ///
  /// @param traceJson empty where there is none, or it is too long
  /// @param missed positions of the actions by hand that could not be done
  /// @param isCutShort whether the run ended only because it had as many events as it may
  record Played(String traceJson, RunOutcome outcome, List<Integer> missed, boolean isCutShort)
      implements RunnerReport {

    public Played {
      missed = List.copyOf(missed);
    }
  }

  /// The one answer to a {@link PuzzleSolverRequest}.
  ///
  /// @param actions the fewest that were found, as {@link
  ///   dev.faultline.sim.manual.ManualActionText} writes them; none where nothing was found
  /// @param complete up to this number of actions every list was tried
  /// @param runs that were made
  record Found(List<String> actions, int complete, long runs) implements RunnerReport {

    public Found {
      actions = List.copyOf(actions);
    }
  }

  /// The one answer to a {@link StrategyMeasurementRequest}.
  ///
  /// @param figures as the engine says; none where the strategy did not get through
  record Measured(List<Long> figures) implements RunnerReport {

    public Measured {
      figures = List.copyOf(figures);
    }
  }

  /// The job is done.
  record Done() implements RunnerReport {}

  /// A static initialiser spent its budget or threw, so nothing ran.
  record NotStarted(RunOutcome.Stopped why) implements RunnerReport {}

  /// The same run came out differently a second time.
  ///
  /// @param run index within the family, from 0
  record Unequal(int family, int run) implements RunnerReport {}

  /// The runner or the engine broke one of its own rules; never the learner's fault.
  ///
  /// @param what for operators
  record Broken(String what) implements RunnerReport {}
}
