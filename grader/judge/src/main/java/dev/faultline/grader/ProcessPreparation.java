package dev.faultline.grader;

import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.process.ChildProcessException;
import dev.faultline.grader.process.CompilerPool;
import dev.faultline.grader.process.RunnerPool;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.runner.GradingJob;
import java.util.List;

/// Makes later verdicts faster: it warms up compilers and runners with an exercise's starter, and
/// builds their AOT caches.
record ProcessPreparation(CompilerPool compilers, CompileStage compileStage, RunnerPool runners) {

  private static final System.Logger LOG = System.getLogger(Judge.class.getName());

  /// @param isNext whether to warm up, besides building the caches
  void prepare(ExerciseSpec exercise, List<SourceFile> starter, boolean isNext) {
    Submission requested = new Submission(exercise, starter, Submission.Mode.RUN);
    Submission submission =
        exercise
            .custom()
            .map(it -> CustomWarmupExercise.submission(it.dialect()))
            .orElse(requested);
    try {
      // The first submission then finds the spec in the cache.
      var _ = compileStage.compileSpec(requested);
      CompileReply reply = compileStage.compile(submission, submission.exercise().resolveRole());
      if (!(reply instanceof CompileReply.Compiled(List<CompiledClassFile> classes, _))) {
        if (!isNext || compilers.isClosed()) {
          return;
        }
        throw new IllegalArgumentException(
            "the starter of " + exercise.id() + " cannot be run: " + reply);
      }
      GradingJob warmup =
          new GradingJobPlanner(
                  submission, GradingSecret.PUBLIC, compileStage.compileSpec(submission))
              .warmupJob(classes);
      if (isNext) {
        runners.warmUpWith(warmup);
        compilers.warmUp();
        compilers.schedulePreload(runners.warmups()::hasSpareTime);
      }
      runners.train(warmup);
      compilers.train();
    } catch (ChildProcessException | InvalidSpecException e) {
      if (!compilers.isClosed()) {
        LOG.log(System.Logger.Level.WARNING, "no AOT cache was made: " + e.getMessage());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
