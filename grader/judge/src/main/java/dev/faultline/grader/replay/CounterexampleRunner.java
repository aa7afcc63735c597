package dev.faultline.grader.replay;

import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.grader.CompileStage;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.InvalidSpecException;
import dev.faultline.grader.JudgeOptions;
import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.process.ChildProcessClassPath;
import dev.faultline.grader.process.ChildProcessException;
import dev.faultline.grader.process.CompilerPool;
import dev.faultline.grader.process.ProcessEnvironment;
import dev.faultline.grader.process.ProcessJail;
import dev.faultline.grader.process.ProcessTimeouts;
import dev.faultline.grader.process.RunnerPool;
import dev.faultline.grader.process.RunnerProgram;
import dev.faultline.runner.CompiledSpec;
import dev.faultline.runner.GradingJob;
import dev.faultline.runner.NextRunnerInstruction;
import dev.faultline.runner.RunnerReport;
import dev.faultline.sim.RunOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Replays and searches for counterexamples in one warm compiler and one warm runner. It uses the
/// grader's process pools directly, because a `Judge` does not accept explicit seeds.
public final class CounterexampleRunner implements AutoCloseable {

  /// An arbitrary fixed id, under which the pool keeps the runner for the next job.
  private static final Optional<UUID> AUTHOR = Optional.of(new UUID(0, 1));

  private final ProcessEnvironment environment;
  private final CompilerPool compilers;
  private final CompileStage compileStage;
  private final Function<String, RunnerPool> newPool;

  /// The runners of each engine that has its own; the plain ones have the empty name.
  private final Map<String, RunnerPool> pools = new ConcurrentHashMap<>();

  /// A run that did not pass.
  ///
  /// @param maxSteps the most steps that this or an earlier run used
  public record FailedRun(SavedCounterexample counterexample, RunOutcome outcome, long maxSteps) {}

  /// @param timeout the processor time for starting a process, for compiling, and for running
  public CounterexampleRunner(Duration timeout) {
    Optional<Path> cacheFolder = JudgeOptions.defaults().cacheFolder();
    Path meteredJdk = ChildProcessClassPath.meteredJdk(cacheFolder);
    ProcessTimeouts timeouts = new ProcessTimeouts(timeout, timeout, timeout);
    environment =
        new ProcessEnvironment(
            ProcessJail.system(), ProcessEnvironment.clock("replay-clock"), cacheFolder);
    compilers = new CompilerPool(environment, meteredJdk, 1, timeouts);
    compileStage = new CompileStage(compilers, timeout);
    newPool =
        engine ->
            new RunnerPool(
                environment, RunnerProgram.of(engine, meteredJdk), 1, /* maxIdle= */ 12, timeouts);
  }

  /// Repeats `saved`; empty if the run passes, or the exercise no longer has its family.
  public Optional<FailedRun> replay(ExerciseSpec spec, SourceFile source, SavedCounterexample saved)
      throws ChildProcessException, InterruptedException {
    List<Long> seeds = saved.seed().stream().boxed().toList();
    List<GradingJob.Family> families =
        spec.only(saved.family()).families().stream()
            .filter(family -> family.isModelChecked() == seeds.isEmpty())
            .map(family -> withSeeds(family, seeds))
            .toList();
    return firstFailure(compile(spec, source, families));
  }

  /// Makes the runs of a submission under `secret`, up to the first one that does not pass.
  public Optional<FailedRun> search(ExerciseSpec spec, SourceFile source, GradingSecret secret)
      throws ChildProcessException, InterruptedException {
    List<GradingJob.Family> families = new ArrayList<>();
    for (ScenarioFamilySpec family : spec.families()) {
      List<Long> seeds = new ArrayList<>();
      seeds.addAll(
          GradingSecret.PUBLIC.seeds(spec.id(), spec.version(), family.id(), family.visibleRuns()));
      seeds.addAll(secret.seeds(spec.id(), spec.version(), family.id(), family.hiddenRuns()));
      families.add(withSeeds(family, seeds));
    }
    return firstFailure(compile(spec, source, families));
  }

  @Override
  public void close() {
    compilers.close();
    pools.values().forEach(RunnerPool::close);
    environment.clock().shutdownNow();
  }

  private static GradingJob.Family withSeeds(ScenarioFamilySpec family, List<Long> seeds) {
    return new GradingJob.Family(family.id(), List.of(), seeds, family.maxStates());
  }

  private GradingJob compile(ExerciseSpec spec, SourceFile source, List<GradingJob.Family> families)
      throws ChildProcessException, InterruptedException {
    Submission submission = new Submission(spec, List.of(source), Submission.Mode.SUBMIT);
    Optional<CompiledSpec> custom;
    try {
      custom = compileStage.compileSpec(submission);
    } catch (InvalidSpecException e) {
      throw new IllegalArgumentException(spec.id() + " has an invalid spec", e);
    }
    CompileReply reply = compileStage.compile(submission, spec.resolveRole());
    if (!(reply instanceof CompileReply.Compiled compiled)) {
      throw new IllegalArgumentException(
          "%s: %s is rejected: %s".formatted(spec.id(), source.name(), reply));
    }
    return new GradingJob(
            spec.engine(),
            spec.role(),
            spec.className(),
            compiled.classes(),
            families,
            spec.stepBudget(),
            /* hiddenMayBeShown= */ false,
            /* recordsFailure= */ false)
        .withSpec(custom);
  }

  private Optional<FailedRun> firstFailure(GradingJob job)
      throws ChildProcessException, InterruptedException {
    List<RunnerReport> reports = new ArrayList<>();
    List<RunnerReport.FamilyEnded> ended = new ArrayList<>();
    RunnerPool.Listener listener =
        report -> {
          reports.add(report);
          if (report instanceof RunnerReport.FamilyEnded family) {
            ended.add(family);
          }
        };
    RunnerPool.InstructionSource untilFailure =
        () ->
            allPassed(ended) && ended.size() < job.families().size()
                ? new NextRunnerInstruction(ended.size(), /* mayShow= */ false)
                : NextRunnerInstruction.STOP;
    pools
        .computeIfAbsent(
            RunnerProgram.isPlain(job.engine()) ? "" : SpringSubmission.ENGINE, newPool)
        .run(List.of(new RunnerPool.Work(job, 1, listener, untilFailure)), AUTHOR);
    if (!(reports.getLast() instanceof RunnerReport.Done)) {
      throw new IllegalStateException("the runner did not finish: " + reports.getLast());
    }
    if (allPassed(ended)) {
      return Optional.empty();
    }

    RunnerReport.FamilyEnded last = ended.getLast();
    GradingJob.Family family = job.families().get(last.family());
    OptionalLong seed =
        family.isModelChecked()
            ? OptionalLong.empty()
            : OptionalLong.of(family.hiddenSeeds().get(last.digests().size() - 1));
    long maxSteps =
        ended.stream().mapToLong(RunnerReport.FamilyEnded::maxSteps).max().orElseThrow();
    return Optional.of(
        new FailedRun(new SavedCounterexample(family.id(), seed), last.outcome(), maxSteps));
  }

  private static boolean allPassed(List<RunnerReport.FamilyEnded> ended) {
    return ended.stream().allMatch(family -> family.outcome() instanceof RunOutcome.Passed);
  }
}
