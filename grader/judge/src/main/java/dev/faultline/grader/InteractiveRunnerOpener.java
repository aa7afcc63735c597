package dev.faultline.grader;

import dev.faultline.custom.CustomEngine;
import dev.faultline.custom.SpecDescription;
import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.SourceDiagnostic;
import dev.faultline.grader.process.ChildProcessException;
import dev.faultline.grader.process.InteractiveRunner;
import dev.faultline.grader.process.RunnerPool;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.runner.CompiledSpec;
import dev.faultline.runner.GradingJob;
import dev.faultline.runner.RunnerReport;
import java.util.List;
import java.util.Optional;

/// Compiles code and loads it into a dedicated runner.
final class InteractiveRunnerOpener {
  private static final System.Logger LOG = System.getLogger(Judge.class.getName());

  /// The reference's budget in the trial runs of a description.
  private static final long TRIAL_STEPS = 10_000_000;

  private final CompileStage compileStage;
  private final RunnerPool runners;

  InteractiveRunnerOpener(CompileStage compileStage, RunnerPool runners) {
    this.compileStage = compileStage;
    this.runners = runners;
  }

  Judge.OpenResult open(Submission submission) throws InterruptedException {
    try {
      Optional<CompiledSpec> spec = compileStage.compileSpec(submission);
      return switch (compileStage.compileCached(submission, submission.exercise().resolveRole())) {
        case CompileReply.Invalid(List<SourceDiagnostic> diagnostics) ->
            new Judge.OpenResult.Refused(diagnostics);
        case CompileReply.Forbidden(List<SourceDiagnostic> diagnostics) ->
            new Judge.OpenResult.Refused(diagnostics);
        case CompileReply.InternalFailure _ -> new Judge.OpenResult.Failed();
        case CompileReply.Compiled(List<CompiledClassFile> classes, _) ->
            new Judge.OpenResult.Opened(
                runners.open(
                    new GradingJobPlanner(submission, GradingSecret.PUBLIC, spec)
                        .job(classes)
                        .withFamilies(List.of())));
      };
    } catch (InvalidSpecException e) {
      return new Judge.OpenResult.Refused(e.diagnostics());
    } catch (ChildProcessException e) {
      LOG.log(System.Logger.Level.ERROR, "a runner could not be opened", e);
      return new Judge.OpenResult.Failed();
    }
  }

  SpecDescription describe(CustomSources sources)
      throws InvalidSpecException, ChildProcessException, InterruptedException {
    CompiledSpec spec = compileStage.compileSpec(sources, /* withReference= */ true);
    GradingJob job =
        new GradingJob(
            sources.enginePrefix(),
            CustomEngine.ROLE,
            spec.referenceClass(),
            spec.reference(),
            List.of(),
            TRIAL_STEPS,
            /* hiddenMayBeShown= */ false,
            /* recordsFailure= */ false);
    try (InteractiveRunner runner = runners.open(job.withSpec(Optional.of(spec)))) {
      return switch (runner.describe()) {
        case RunnerReport.Described(String text) -> SpecDescription.decode(text);
        case RunnerReport.SpecFailed failed ->
            throw new InvalidSpecException(List.of(InvalidSpecException.diagnostic(failed)));
        case RunnerReport other ->
            throw new ChildProcessException(
                ChildProcessException.Kind.DIED, "it did not describe the spec: " + other);
      };
    } catch (IllegalArgumentException e) {
      throw new ChildProcessException(
          ChildProcessException.Kind.INVALID_REPORT,
          "its description is invalid: " + e.getMessage());
    }
  }
}
