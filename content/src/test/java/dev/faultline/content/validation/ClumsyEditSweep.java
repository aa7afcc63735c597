package dev.faultline.content.validation;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.faultline.content.model.Exercise;
import dev.faultline.grader.GradingProgressListener;
import dev.faultline.grader.Judge;
import dev.faultline.grader.SourceBundle;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.VerdictMessageRenderer;
import dev.faultline.grader.compile.CompileReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/// Grades clumsy edits of reference solutions as *Submits*, without the extended check.
///
/// Each edit appends a line to `results.tsv` in `folder`: exercise, index, kind, location, verdict,
/// reason, score, whether a run is shown, milliseconds and message. Its sources and its failing run
/// are saved there too, for `./faultline grade` and `replay`.
record ClumsyEditSweep(Judge judge, long seed, Path folder) {

  /// The outcome of one edit, and its line in the report.
  record Result(boolean isInconclusive, String line) {}

  /// Grades the edits of `exercise` from the index `from` to the index `to`, exclusive, in the
  /// runners of `learner`.
  List<Result> grade(Exercise exercise, int from, int to, UUID learner) throws IOException {
    List<ClumsyEdit> edits =
        ClumsyEdit.choose(
            reference(exercise),
            seed + exercise.id().hashCode(),
            to,
            edit -> compiles(submission(exercise, edit)));
    List<Result> results = new ArrayList<>();
    for (int index = from; index < edits.size(); index++) {
      Result result = gradeEdit(exercise, index, edits.get(index), learner);
      Path report = Files.createDirectories(folder).resolve("results.tsv");
      Files.writeString(report, result.line() + "\n", CREATE, APPEND);
      results.add(result);
    }
    return results;
  }

  /// An internal error counts as compiling, so that it is graded and reported.
  private boolean compiles(Submission submission) {
    try {
      CompileReply reply = judge.compile(submission);
      return !(reply instanceof CompileReply.Invalid || reply instanceof CompileReply.Forbidden);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private Result gradeEdit(Exercise exercise, int index, ClumsyEdit edit, UUID learner)
      throws IOException {
    Submission submission = submission(exercise, edit);
    long startNanos = System.nanoTime();
    Verdict verdict =
        judge.grade(submission, CounterexampleFolder.SECRET, learner, GradingProgressListener.NONE);
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    boolean isInconclusive = verdict.verdict() == Verdict.Kind.INCONCLUSIVE;
    boolean showsRun = verdict.counterexample() != null;
    Path saved =
        Files.createDirectories(folder.resolve(exercise.id().replace('/', '-') + "-" + index));
    for (SourceFile file : submission.files()) {
      Files.writeString(saved.resolve(file.name()), file.text());
    }
    if (verdict.counterexample() != null) {
      Files.writeString(Path.of(saved + ".json"), verdict.counterexample().traceJson());
    }
    String message =
        VerdictMessageRenderer.of(exercise.spec().engine(), Locale.ENGLISH)
            .forRole(exercise.spec().role())
            .render(verdict.says());
    return new Result(
        isInconclusive,
        String.join(
            "\t",
            exercise.id(),
            String.valueOf(index),
            edit.kind().name(),
            edit.location(submission.files()),
            verdict.verdict().name(),
            verdict.reason().name(),
            String.valueOf(verdict.score()),
            showsRun ? "run" : "no-run",
            String.valueOf(millis),
            message.replaceAll("\\s+", " ")));
  }

  private static Submission submission(Exercise exercise, ClumsyEdit edit) {
    return new Submission(
        exercise.spec(), edit.applyTo(reference(exercise)), Submission.Mode.SUBMIT);
  }

  private static List<SourceFile> reference(Exercise exercise) {
    return SourceBundle.split(exercise.reference());
  }
}
