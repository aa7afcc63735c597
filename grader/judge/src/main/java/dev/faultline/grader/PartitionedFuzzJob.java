package dev.faultline.grader;

import dev.faultline.runner.GradingJob;
import dev.faultline.runner.RunnerReport;
import dev.faultline.sim.RunOutcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// A job whose fuzzing is split into portions, so that several runners can share the longest work.
/// What comes of the portions is put together to what comes of all hunts in a row.
///
/// @param families those of the job, of which the last may stand for several portions
/// @param job the same with a family for each portion
record PartitionedFuzzJob(int families, GradingJob job) {

  /// Deals out the hunts of `job` where they are its last family: what fails after them could
  /// otherwise be shown in place of theirs.
  ///
  /// The first are larger, since each turn costs a wait; the smaller the last, the closer runners
  /// end together.
  ///
  /// @param most how many portions there may be
  /// @param runners how many share them
  static PartitionedFuzzJob of(GradingJob job, int most, int runners) {
    List<GradingJob.Family> families = job.families();
    if (most < 2 || families.isEmpty() || !families.getLast().isHunted()) {
      return new PartitionedFuzzJob(families.size(), job);
    }
    GradingJob.Family hunts = families.getLast();
    int least = Math.ceilDiv(hunts.runs(), most);
    List<GradingJob.Family> dealt = new ArrayList<>(families.subList(0, families.size() - 1));
    for (int from = 0, to; from < hunts.runs(); from = to) {
      to = Math.min(from + Math.max(least, (hunts.runs() - from) / (2 * runners)), hunts.runs());
      dealt.add(hunts.part(from, to));
    }
    return new PartitionedFuzzJob(families.size(), job.of(dealt));
  }

  /// For each family of the dealt job what `ofFamilies` has for it.
  <T> List<T> pick(List<T> ofFamilies) {
    List<T> picked = new ArrayList<>(ofFamilies);
    while (picked.size() < job.families().size()) {
      picked.add(ofFamilies.getLast());
    }
    return picked;
  }

  /// The result of the job from that of the dealt one. What was found after the first failure
  /// counts for nothing: nobody would have gone on hunting.
  GradingJobResult together(GradingJobResult dealt) {
    if (dealt.ended().size() <= families) {
      return dealt;
    }
    int last = families - 1;
    List<RunnerReport.FamilyEnded> ended = new ArrayList<>(dealt.ended().subList(0, families));
    List<Verdict.FamilyResult> results = new ArrayList<>(dealt.results().subList(0, families));
    int before = 0;
    int portion = families;
    while (portion < dealt.ended().size()
        && ended.getLast().outcome() instanceof RunOutcome.Passed) {
      before = ended.getLast().digests().size();
      ended.set(last, after(ended.getLast(), dealt.ended().get(portion)));
      results.set(last, dealt.results().get(portion).after(results.getLast()));
      portion++;
    }
    int counted = portion;
    int passed = before;
    Optional<RunnerReport.Recorded> recorded =
        dealt
            .recorded()
            .filter(shown -> shown.family() < counted)
            .map(shown -> shown.family() < last ? shown : inARow(shown, passed));
    return new GradingJobResult(ended, results, recorded, inARow(dealt.last()));
  }

  /// Both in one, of which the first passed.
  private static RunnerReport.FamilyEnded after(
      RunnerReport.FamilyEnded first, RunnerReport.FamilyEnded next) {
    List<Long> digests = new ArrayList<>(first.digests());
    digests.addAll(next.digests());
    BitSet lines = first.lines();
    lines.or(next.lines());
    return new RunnerReport.FamilyEnded(
            first.family(),
            digests,
            Math.max(first.maxSteps(), next.maxSteps()),
            first.events() + next.events(),
            first.armedRuns() + next.armedRuns(),
            next.outcome())
        .with("", lines);
  }

  /// @param passed hunts before the portion in which it was made
  private RunnerReport.Recorded inARow(RunnerReport.Recorded shown, int passed) {
    return new RunnerReport.Recorded(
        families - 1,
        passed + shown.run(),
        shown.traceJson(),
        shown.brokenAt(),
        shown.says(),
        shown.output());
  }

  private RunnerReport inARow(RunnerReport end) {
    return end instanceof RunnerReport.Unequal(int family, int run) && family >= families
        ? new RunnerReport.Unequal(families - 1, run)
        : end;
  }
}
