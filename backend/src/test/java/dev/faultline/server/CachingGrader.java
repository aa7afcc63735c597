package dev.faultline.server;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.validation.ValidationListener;
import dev.faultline.custom.SpecDescription;
import dev.faultline.grader.CustomSources;
import dev.faultline.grader.DebugResult;
import dev.faultline.grader.GradingProgressListener;
import dev.faultline.grader.InvalidSpecException;
import dev.faultline.grader.Judge;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.compile.SourceDiagnostic;
import dev.faultline.grader.process.ChildProcessException;
import dev.faultline.grader.process.JailStatus;
import dev.faultline.runner.DebugRequest;
import dev.faultline.submission.grading.GraderGateway;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// The real grader, called once per distinct submission. Grading is deterministic, and the browser
/// tests submit the same few strategies many times.
///
/// It skips the background checks of a pass. They take several times as long as the verdict, and no
/// browser test waits for them; `ExtendedCheckWorkerTest` and the grader's own tests cover them.
final class CachingGrader implements GraderGateway {
  /// All visitors share one set of warm runners.
  private static final UUID LEARNER = new UUID(0, 1);

  private final GraderGateway grader;
  private final Map<Submission, Verdict> verdicts = new ConcurrentHashMap<>();

  CachingGrader(GraderGateway grader) {
    this.grader = grader;
  }

  @Override
  public Verdict grade(Submission submission, GradingProgressListener progress) {
    Verdict cached = verdicts.get(submission);
    if (cached != null) {
      if (cached.verdict() != Verdict.Kind.REJECTED) {
        progress.compiled();
      }
      cached.families().forEach(progress::family);
      return cached;
    }
    Verdict verdict = grader.grade(submission, LEARNER, progress);
    if (verdict.verdict() != Verdict.Kind.INCONCLUSIVE) {
      verdicts.put(submission, verdict);
    }
    return verdict;
  }

  @Override
  public Optional<Verdict> recheck(Submission submission, UUID visitor, Verdict first) {
    return Optional.of(first);
  }

  @Override
  public SpecDescription describe(CustomSources sources)
      throws InvalidSpecException, ChildProcessException, InterruptedException {
    return grader.describe(sources);
  }

  @Override
  public List<SourceDiagnostic> compileErrors(Submission submission) throws InterruptedException {
    return grader.compileErrors(submission);
  }

  @Override
  public DebugResult debug(Submission submission, DebugRequest request, UUID visitor) {
    return grader.debug(submission, request, LEARNER);
  }

  @Override
  public Judge.OpenResult open(Submission submission) throws InterruptedException {
    return grader.open(submission);
  }

  @Override
  public List<String> validate(Exercise exercise) throws InterruptedException {
    return grader.validate(exercise);
  }

  @Override
  public List<String> validate(Exercise exercise, ValidationListener listener)
      throws InterruptedException {
    return grader.validate(exercise, listener);
  }

  @Override
  public void validateFast(Exercise exercise, ValidationListener listener)
      throws InterruptedException {
    grader.validateFast(exercise, listener);
  }

  @Override
  public JailStatus jailStatus(Duration timeout) throws InterruptedException {
    return grader.jailStatus(timeout);
  }
}
