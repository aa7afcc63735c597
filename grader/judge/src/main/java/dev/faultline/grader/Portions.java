package dev.faultline.grader;

import dev.faultline.runner.Job;
import dev.faultline.runner.Report;
import dev.faultline.sim.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A job whose hunts are dealt out in portions, so that several runners can share what takes
/// longest. What comes of the portions is put together to what comes of all hunts in a row.
///
/// @param families those of the job, of which the last may stand for several portions
/// @param job the same with a family for each portion
record Portions(int families, Job job) {

  /// Deals out the hunts of `job` where they are its last family: what fails after them could
  /// otherwise be shown in place of theirs.
  ///
  /// The first are larger, since each turn costs a wait; the smaller the last, the closer runners
  /// end together.
  ///
  /// @param most how many portions there may be
  /// @param runners how many share them
  static Portions of(Job job, int most, int runners) {
    List<Job.Family> families = job.families();
    if (most < 2 || families.isEmpty() || !families.getLast().isHunted()) {
      return new Portions(families.size(), job);
    }
    Job.Family hunts = families.getLast();
    int least = Math.ceilDiv(hunts.runs(), most);
    List<Job.Family> dealt = new ArrayList<>(families.subList(0, families.size() - 1));
    for (int from = 0, to; from < hunts.runs(); from = to) {
      to = Math.min(from + Math.max(least, (hunts.runs() - from) / (2 * runners)), hunts.runs());
      dealt.add(hunts.part(from, to));
    }
    return new Portions(families.size(), job.of(dealt));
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
  JobResult together(JobResult dealt) {
    if (dealt.ended().size() <= families) {
      return dealt;
    }
    int last = families - 1;
    List<Report.FamilyEnded> ended = new ArrayList<>(dealt.ended().subList(0, families));
    List<Verdict.FamilyResult> results = new ArrayList<>(dealt.results().subList(0, families));
    int before = 0;
    int portion = families;
    while (portion < dealt.ended().size() && ended.getLast().outcome() instanceof Outcome.Passed) {
      before = ended.getLast().digests().size();
      ended.set(last, after(ended.getLast(), dealt.ended().get(portion)));
      results.set(last, dealt.results().get(portion).after(results.getLast()));
      portion++;
    }
    int counted = portion;
    int passed = before;
    Optional<Report.Recorded> recorded =
        dealt
            .recorded()
            .filter(shown -> shown.family() < counted)
            .map(shown -> shown.family() < last ? shown : inARow(shown, passed));
    return new JobResult(ended, results, recorded, inARow(dealt.last()));
  }

  /// Both in one, of which the first passed.
  private static Report.FamilyEnded after(Report.FamilyEnded first, Report.FamilyEnded next) {
    List<Long> digests = new ArrayList<>(first.digests());
    digests.addAll(next.digests());
    return new Report.FamilyEnded(
        first.family(),
        digests,
        Math.max(first.maxSteps(), next.maxSteps()),
        first.events() + next.events(),
        first.armedRuns() + next.armedRuns(),
        next.outcome());
  }

  /// @param passed hunts before the portion in which it was made
  private Report.Recorded inARow(Report.Recorded shown, int passed) {
    return new Report.Recorded(
        families - 1,
        passed + shown.run(),
        shown.traceJson(),
        shown.brokenAt(),
        shown.says(),
        shown.output());
  }

  private Report inARow(Report end) {
    return end instanceof Report.Unequal(int family, int run) && family >= families
        ? new Report.Unequal(families - 1, run)
        : end;
  }
}
