package dev.faultline.grader;

import dev.faultline.grader.process.BackgroundRunners;
import dev.faultline.grader.process.ChildFailure;
import dev.faultline.runner.ClassFile;
import dev.faultline.runner.Job;
import dev.faultline.sim.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/// Runs compiled submissions in each of the supported modes, and reports runner failures.
final class RunStage {

  private final JobExecutor jobs;
  private final BackgroundRunners patient;
  private final Duration limit;

  /// Runs what was compiled, under one or more secrets.
  interface Stage {
    List<Verdict> run(List<JobPlan> plans, List<ClassFile> classes, List<VerdictBuilder> drafts)
        throws InterruptedException;
  }

  /// Runs a job.
  private interface Run {
    JobResult result() throws ChildFailure, InterruptedException;
  }

  /// @param limit that a runner has for one submission
  RunStage(JobExecutor jobs, BackgroundRunners patient, Duration limit) {
    this.jobs = jobs;
    this.patient = patient;
    this.limit = limit;
  }

  /// Under one secret, for somebody who waits.
  ///
  /// @param learner whose runners may be used again, if anybody's
  Stage awaited(Optional<UUID> learner, GradingProgressListener progress) {
    return (plans, classes, drafts) -> {
      progress.compiled();
      return List.of(ran(drafts.getFirst(), run(plans.getFirst(), classes, learner, progress)));
    };
  }

  /// Under one secret, in a fresh runner that gives way to all others.
  ///
  /// @param change makes what is run of the job that is planned
  Stage patiently(UnaryOperator<Job> change) {
    return (plans, classes, drafts) -> {
      JobPlan plan = plans.getFirst();
      Job job = change.apply(plan.job(classes));
      return List.of(ran(drafts.getFirst(), () -> jobs.runPatiently(patient, job, plan.specs())));
    };
  }

  /// Under many secrets, which share a runner.
  Stage together(Optional<UUID> author) {
    return (plans, classes, drafts) -> runTogether(plans, classes, drafts, author);
  }

  private List<Verdict> runTogether(
      List<JobPlan> plans,
      List<ClassFile> classes,
      List<VerdictBuilder> drafts,
      Optional<UUID> author)
      throws InterruptedException {
    List<Verdict> verdicts = new ArrayList<>();
    List<FamilySpec> specs = plans.getFirst().specs();
    int atOnce = Math.max(1, Job.MAX_FAMILIES / Math.max(1, specs.size()));
    for (int from = 0; from < plans.size(); from += atOnce) {
      int to = Math.min(from + atOnce, plans.size());
      List<Job> together = plans.subList(from, to).stream().map(plan -> plan.job(classes)).toList();
      Optional<List<JobResult>> results = jobs.runTogether(together, specs, author);
      for (int i = from; i < to; i++) {
        verdicts.add(
            results.isPresent()
                ? ran(drafts.get(i), results.get().get(i - from))
                : ran(
                    drafts.get(i),
                    run(plans.get(i), classes, Optional.empty(), GradingProgressListener.NONE)));
      }
    }
    return verdicts;
  }

  private Run run(
      JobPlan plan,
      List<ClassFile> classes,
      Optional<UUID> learner,
      GradingProgressListener progress) {
    return () -> jobs.run(plan.job(classes), plan.specs(), learner, progress);
  }

  private Verdict ran(VerdictBuilder draft, Run run) throws InterruptedException {
    try {
      return ran(draft, run.result());
    } catch (ChildFailure e) {
      draft.ran();
      String fault =
          switch (e.kind()) {
            case TOO_SLOW, STUCK, STARVED -> "grader.ours.clock";
            case LIED -> "grader.held";
            case DIED -> "grader.ours.runner";
          };
      return draft.inconclusive(Sentence.of(fault, limit.toSeconds()));
    }
  }

  private static Verdict ran(VerdictBuilder draft, JobResult result) {
    draft.ran();
    return draft.of(result);
  }
}
