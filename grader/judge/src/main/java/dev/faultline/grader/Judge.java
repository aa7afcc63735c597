package dev.faultline.grader;

import dev.faultline.custom.SpecDescription;
import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.SourceDiagnostic;
import dev.faultline.grader.process.ChildProcessClassPath;
import dev.faultline.grader.process.ChildProcessException;
import dev.faultline.grader.process.CompilerPool;
import dev.faultline.grader.process.InteractiveRunner;
import dev.faultline.grader.process.JailStatus;
import dev.faultline.grader.process.LowPriorityRunners;
import dev.faultline.grader.process.ProcessEnvironment;
import dev.faultline.grader.process.ProcessJail;
import dev.faultline.grader.process.ProcessTimeouts;
import dev.faultline.grader.process.RunnerPool;
import dev.faultline.grader.process.RunnerUsage;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.runner.CompiledSpec;
import dev.faultline.runner.DebugRequest;
import dev.faultline.runner.GradingJob;
import dev.faultline.sim.Role;
import dev.faultline.sim.Sentence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.UnaryOperator;

/// Grades submissions: compiles, verifies, meters and runs them in child processes.
///
/// Thread-safe. A learner's mistake produces a verdict. An internal failure is retried once, and
/// then gives *inconclusive*. A *runner* is a jailed child process that executes learners' code.
public final class Judge implements AutoCloseable {

  /// Incremented with every change that can affect a verdict.
  public static final int VERSION = 34;

  private final ProcessJail jail;
  private final ScheduledExecutorService clock;
  private final CompilerPool compilers;
  private final CompileStage compileStage;
  private final Runners runners;

  private Judge(ProcessJail jail, JudgeOptions options) {
    this.jail = jail;
    this.clock = ProcessEnvironment.clock("grader-clock");
    ProcessTimeouts limits =
        new ProcessTimeouts(options.startLimit(), options.compileLimit(), options.runLimit());
    ProcessEnvironment environment = new ProcessEnvironment(jail, clock, options.cacheFolder());
    Path meteredJdk = ChildProcessClassPath.meteredJdk(options.cacheFolder());
    this.compilers = new CompilerPool(environment, meteredJdk, options.compilers(), limits);
    this.compileStage = new CompileStage(compilers, options.compileLimit());
    this.runners = new Runners(environment, meteredJdk, options, limits);
  }

  /// Starts the processes asynchronously, with all jail layers that this system supports.
  public static Judge start(JudgeOptions options) {
    return start(options, ProcessJail.system());
  }

  /// Starts the processes in `jail`.
  public static Judge start(JudgeOptions options, ProcessJail jail) {
    return new Judge(jail, options);
  }

  /// Grades one submission in fresh processes, blocking until the verdict is ready.
  ///
  /// @param secret the source of hidden seeds
  /// @throws IllegalArgumentException if the exercise names an unknown engine or role
  public Verdict grade(
      Submission submission, GradingSecret secret, GradingProgressListener progress) {
    return grade(submission, secret, Optional.empty(), progress);
  }

  /// Grades one submission of `learner`. The verdict is the same, but comes sooner if the learner
  /// submitted recently, because their processes are reused.
  ///
  /// @throws IllegalArgumentException if the exercise names an unknown engine or role
  public Verdict grade(
      Submission submission, GradingSecret secret, UUID learner, GradingProgressListener progress) {
    Verdict verdict = grade(submission, secret, Optional.of(learner), progress);
    schedulePreload();
    return verdict;
  }

  private Verdict grade(
      Submission submission,
      GradingSecret secret,
      Optional<UUID> learner,
      GradingProgressListener progress) {
    Runners.Kind kind = runners.of(submission.exercise());
    SubmissionRunStage.Stage stage = kind.stage().foreground(learner, progress);
    Build build = learner.isPresent() ? compileStage::compileCached : compileStage::compile;
    return kind.pool()
        .warmups()
        .pausedFor(() -> grade(submission, List.of(secret), build, stage))
        .getFirst();
  }

  /// Grades one submission under several secrets, much faster than one by one: it is compiled once,
  /// and many secrets share a runner. The verdicts differ from individual ones only in timings, and
  /// in having no coverage, counterexample or mention of one.
  ///
  /// @return a verdict for each secret, in order
  /// @throws IllegalArgumentException if the exercise names an unknown engine or role
  public List<Verdict> gradeUnder(List<GradingSecret> secrets, Submission submission) {
    return grade(
        submission, secrets, compileStage::compile, runStage(submission).batched(Optional.empty()));
  }

  /// Grades under several secrets, reusing a runner across the submissions of `author`.
  public List<Verdict> gradeUnder(List<GradingSecret> secrets, Submission submission, UUID author) {
    return grade(
        submission,
        secrets,
        compileStage::compile,
        runStage(submission).batched(Optional.of(author)));
  }

  /// Like [#gradeUnder], but omits the families after the first failure, so the score is no grade.
  public Verdict gradeUntilFailure(Submission submission, GradingSecret secret, UUID author) {
    return grade(
            submission,
            List.of(secret),
            compileStage::compileCached,
            runStage(submission).untilFailure(author))
        .getFirst();
  }

  /// Stops the runners retained for `author`, who will submit nothing more.
  public void releaseRunners(UUID author) {
    runners.pools().forEach(pool -> pool.releaseRunners(author));
  }

  /// Grades one submission, runs the extended check if it passes, and returns the final verdict.
  public Verdict gradeFully(Submission submission, GradingSecret secret) {
    Verdict first = grade(submission, secret, GradingProgressListener.NONE);
    return first.verdict() == Verdict.Kind.PASSED
        ? extendedCheck(submission, secret, first).orElse(first)
        : first;
  }

  /// Fuzzes a passed submission further, at low priority. Does nothing if the exercise has no
  /// fuzzing.
  ///
  /// @param first the current verdict
  /// @return `first`, or a verdict with the violation found; empty after an internal error
  public Optional<Verdict> extendedCheck(
      Submission submission, GradingSecret secret, Verdict first) {
    try (LowPriorityRunners.Session session = openSession(submission)) {
      return fuzz(session, submission, secret, first);
    }
  }

  private Optional<Verdict> fuzz(
      LowPriorityRunners.Session session,
      Submission submission,
      GradingSecret secret,
      Verdict first) {
    Submission extended =
        new Submission(submission.exercise(), submission.files(), Submission.Mode.EXTENDED_CHECK);
    if (new GradingJobPlanner(extended, secret).specs().isEmpty()) {
      return Optional.of(first);
    }
    return ExtendedFuzzCheck.outcome(
        first, gradeAtLowPriority(session, extended, secret, GradingJob::withLongFuzzing));
  }

  /// Confirms a pass from the runners of `learner` in a fresh runner, and then runs the extended
  /// check there. If the confirmation differs, that is logged, and the learner's runners are
  /// stopped.
  ///
  /// @return `first`, or the failing verdict that replaces it; empty if the grader failed
  public Optional<Verdict> recheck(
      Submission submission, GradingSecret secret, UUID learner, Verdict first) {
    try (LowPriorityRunners.Session session = openSession(submission)) {
      Verdict fresh = gradeAtLowPriority(session, submission, secret, UnaryOperator.identity());
      return PassConfirmationRerun.outcome(first, fresh, () -> releaseRunners(learner))
          .flatMap(it ->
              it.verdict() == Verdict.Kind.PASSED
                  ? fuzz(session, submission, secret, it)
                  : Optional.of(it));
    }
  }

  /// Why runners or compilers cannot start; empty if they can. Their start is retried in the
  /// background.
  public Optional<String> outage() {
    return runners.plain().pool().outage().or(compilers::outage);
  }

  public RunnerUsage runnerUsage() {
    return runners.pools().stream().map(RunnerPool::usage).reduce(RunnerUsage::plus).orElseThrow();
  }

  /// Whether `verdict` is inconclusive because a process failed, so that a prompt retry may
  /// succeed.
  public static boolean isProcessFailure(Verdict verdict) {
    return verdict.verdict() == Verdict.Kind.INCONCLUSIVE
        && List.of("grader.ours.runner", "grader.ours.compiler").contains(verdict.says().key());
  }

  private Verdict gradeAtLowPriority(
      LowPriorityRunners.Session session,
      Submission submission,
      GradingSecret secret,
      UnaryOperator<GradingJob> change) {
    Build build =
        (sources, role) -> {
          CompileReply reply = compileStage.compileCached(sources, role);
          schedulePreload();
          return reply;
        };
    return grade(
            submission, List.of(secret), build, runStage(submission).atLowPriority(session, change))
        .getFirst();
  }

  /// Each compilation consumes the state that the compiler had preloaded.
  private void schedulePreload() {
    compilers.schedulePreload(runners.plain().pool().warmups()::hasSpareTime);
  }

  private SubmissionRunStage runStage(Submission submission) {
    return runners.of(submission.exercise()).stage();
  }

  private LowPriorityRunners.Session openSession(Submission submission) {
    return runners.of(submission.exercise()).lowPriority().openSession();
  }

  /// Compiles a submission.
  private interface Build {
    CompileReply of(Submission submission, Role role) throws InterruptedException;
  }

  private List<Verdict> grade(
      Submission submission,
      List<GradingSecret> secrets,
      Build build,
      SubmissionRunStage.Stage stage) {
    ExerciseSpec exercise = submission.exercise();
    Role role = exercise.resolveRole();
    int engineVersion = exercise.engineVersion();
    List<VerdictBuilder> builders =
        secrets.stream()
            .map(secret ->
                new VerdictBuilder(submission, secret, engineVersion, new GradingStageTimer()))
            .toList();
    try {
      Optional<CompiledSpec> spec = compileStage.compileSpec(submission);
      CompileReply reply = build.of(submission, role);
      builders.forEach(VerdictBuilder::compiled);
      return switch (reply) {
        case CompileReply.Invalid(List<SourceDiagnostic> diagnostics) ->
            builders.stream().map(it -> it.rejected(Verdict.Reason.COMPILE, diagnostics)).toList();
        case CompileReply.Forbidden(List<SourceDiagnostic> diagnostics) ->
            builders.stream()
                .map(it -> it.rejected(Verdict.Reason.FORBIDDEN, diagnostics))
                .toList();
        case CompileReply.InternalFailure _ -> inconclusive(builders, "grader.ours.compiler");
        case CompileReply.Compiled(
                List<CompiledClassFile> classes,
                List<SourceDiagnostic> diagnostics) -> {
          builders.forEach(builder -> builder.diagnostics(diagnostics));
          builders.forEach(builder -> builder.classes(classes));
          List<GradingJobPlanner> plans =
              secrets.stream()
                  .map(secret -> new GradingJobPlanner(submission, secret, spec))
                  .toList();
          yield stage.run(plans, classes, builders);
        }
      };
    } catch (InvalidSpecException e) {
      return builders.stream().map(it -> it.specFailed(e.diagnostics().getFirst())).toList();
    } catch (ChildProcessException _) {
      return inconclusive(builders, "grader.ours.compiler");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return inconclusive(builders, "grader.ours.runner");
    }
  }

  private static List<Verdict> inconclusive(List<VerdictBuilder> builders, String key) {
    return builders.stream().map(builder -> builder.inconclusive(Sentence.of(key))).toList();
  }

  /// The result of opening a strategy for interactive runs.
  public sealed interface OpenResult {
    /// The strategy is ready. The caller must close the runner.
    record Opened(InteractiveRunner runner) implements OpenResult {}

    /// The source does not compile, or uses a forbidden feature.
    record Refused(List<SourceDiagnostic> diagnostics) implements OpenResult {}

    /// An internal error.
    record Failed() implements OpenResult {}
  }

  /// Opens a strategy for interactive runs in a dedicated runner.
  ///
  /// @throws IllegalArgumentException if the exercise names an unknown engine or role
  public OpenResult open(Submission submission) throws InterruptedException {
    return new InteractiveRunnerOpener(compileStage, runners.of(submission.exercise()).pool())
        .open(submission);
  }

  /// Replays one run in a runner of `learner`, and records it for the debugger.
  public DebugResult debug(Submission submission, DebugRequest request, UUID learner) {
    RunnerPool pool = runners.of(submission.exercise()).pool();
    DebugReplayer replayer = DebugReplayer.of(request, compileStage, pool);
    return pool.warmups().pausedFor(() -> replayer.replay(submission, request, learner));
  }

  /// Compiles and verifies a submission without running it.
  public CompileReply compile(Submission submission) throws InterruptedException {
    return compileStage.compileCached(submission, submission.exercise().resolveRole());
  }

  /// Compiles the author's code of a custom exercise, and has a runner describe its spec. The
  /// result depends only on [CustomSources#hash].
  ///
  /// @throws ChildProcessException if a compiler or runner failed, so that a retry may succeed
  public SpecDescription describe(CustomSources sources)
      throws InvalidSpecException, ChildProcessException, InterruptedException {
    return new InteractiveRunnerOpener(compileStage, runners.of(sources.enginePrefix()).pool())
        .describe(sources);
  }

  /// Warms up the runners with the public `starter` of the exercise likely to be graded next.
  /// Includes {@link #train}, so call it in the background.
  ///
  /// @throws IllegalArgumentException if the starter does not compile
  public void warmUpFor(ExerciseSpec exercise, List<SourceFile> starter) {
    RunnerPool pool = runners.of(exercise).pool();
    pool.warmups().awaitIdle(pool::isClosed);
    new ProcessPreparation(compilers, compileStage, pool)
        .prepare(exercise, starter, /* isNext= */ true);
  }

  /// Briefly pauses background work, because a submission is about to arrive.
  public void pauseWarmups() {
    runners.pools().forEach(pool -> pool.warmups().pauseBriefly());
  }

  /// Sets whether extended checks keep running while other submissions are being graded.
  public void setExtendedChecksUrgent(boolean isUrgent) {
    runners.setUrgent(isUrgent);
  }

  /// Builds any missing AOT caches, which speed up process start. This takes seconds and pays off
  /// after a few dozen submissions. Does nothing if the starter does not compile.
  ///
  /// @param starter the starter code of any exercise
  public void train(ExerciseSpec exercise, List<SourceFile> starter) {
    new ProcessPreparation(compilers, compileStage, runners.of(exercise).pool())
        .prepare(exercise, starter, /* isNext= */ false);
  }

  /// The status of the jail layers, as currently known.
  public JailStatus jailStatus() {
    return jail.status();
  }

  /// The status of the jail layers, after waiting up to `timeout` for the first processes to become
  /// ready.
  public JailStatus jailStatus(Duration timeout) throws InterruptedException {
    return jail.status(timeout);
  }

  @Override
  public void close() {
    compilers.close();
    runners.close();
    clock.shutdownNow();
  }
}
