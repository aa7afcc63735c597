package dev.faultline.submission;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.ExerciseStageText;
import dev.faultline.content.model.Language;
import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.Verdict.FamilyResult;
import dev.faultline.web.content.ContentSnapshotHolder;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// How many of an exercise's stages a submission passed, and whether its visitor had reached that
/// stage before.
@Component
public final class PassedStageCount {

  /// Submissions are compared best first, so a higher limit would rarely change the result.
  private static final int MAX_COMPARED = 20;

  private static final int FEW_COMPARED = 2;

  private final ContentSnapshotHolder contentHolder;
  private final SubmissionTables tables;
  private final JdbcClient jdbc;

  PassedStageCount(ContentSnapshotHolder contentHolder, SubmissionTables tables, JdbcClient jdbc) {
    this.contentHolder = contentHolder;
    this.tables = tables;
    this.jdbc = jdbc;
  }

  /// The number of consecutive stages that a submission passed.
  ///
  /// @param done the number of stages in which all families passed
  /// @param next the title of the next stage
  public record StageProgress(int done, int total, String next) {}

  /// The stage progress of `verdict`; empty if it passed no stage or all stages.
  public Optional<StageProgress> stageProgress(
      StoredSubmission submission, Verdict verdict, Language language) {
    @Nullable Exercise exercise =
        contentHolder.current().catalogue().exercise(submission.exercise()).orElse(null);
    if (exercise == null || verdict.verdict() != Verdict.Kind.FAILED) {
      return Optional.empty();
    }
    List<ExerciseStageText> stages = exercise.stages();
    int done = passedStages(exercise, submission.mode(), verdict.families());
    if (done == 0 || done == stages.size()) {
      return Optional.empty();
    }

    String next = stages.get(done).title().in(language);
    return Optional.of(new StageProgress(done, stages.size(), next));
  }

  /// Whether no earlier submission of the visitor passed as many stages.
  public boolean isNew(StoredSubmission submission, StageProgress progress) {
    return earlierCounts(submission, MAX_COMPARED).allMatch(it -> it < progress.done());
  }

  /// How many stages the visitor had passed before. Every failing verdict asks, so only the best
  /// few submissions are read.
  public int passedBefore(StoredSubmission submission) {
    return earlierCounts(submission, FEW_COMPARED).max().orElse(0);
  }

  private IntStream earlierCounts(StoredSubmission submission, int limit) {
    Exercise exercise =
        contentHolder.current().catalogue().exercise(submission.exercise()).orElse(null);
    return exercise == null
        ? IntStream.empty()
        : bestEarlierSubmissions(submission).stream()
            .limit(limit)
            .flatMap(id -> tables.verdicts().latest(id).stream())
            .mapToInt(it -> passedStages(exercise, submission.mode(), it.families()));
  }

  /// How many stages, from the first on, `results` pass. A family that `mode` does not run, because
  /// it has only hidden runs, does not block its stage. Nor does one that a later version of the
  /// exercise added.
  public static int passedStages(
      Exercise exercise, Submission.Mode mode, List<FamilyResult> results) {
    if (results.isEmpty()) {
      return 0;
    }
    Set<String> passed = new TreeSet<>();
    Set<String> failed = new TreeSet<>();
    results.forEach(it -> (it.passed() ? passed : failed).add(it.id()));
    List<String> run =
        exercise.spec().families().stream()
            .filter(it -> it.isIn(mode))
            .map(ScenarioFamilySpec::id)
            .toList();
    return (int)
        exercise.stages().stream()
            .map(ExerciseStageText::families)
            .takeWhile(it ->
                Collections.disjoint(it, failed)
                    && (!Collections.disjoint(it, passed) || Collections.disjoint(it, run)))
            .count();
  }

  /// A full submission is not compared with submissions that ran only the visible scenarios.
  private List<UUID> bestEarlierSubmissions(StoredSubmission submission) {
    boolean isSubmit = submission.mode() == Submission.Mode.SUBMIT;
    return jdbc.sql(
            """
            select s.id from submission s join verdict v on v.submission = s.id
            where s.visitor = :visitor and s.exercise = :exercise and s.created_at < :createdAt
              and s.mode in ('submit', :mode)
            order by v.score desc, s.id
            """
                + " fetch first "
                + MAX_COMPARED
                + " rows only")
        .param("visitor", submission.visitor())
        .param("exercise", submission.exercise())
        .param("createdAt", submission.createdAt().atOffset(ZoneOffset.UTC))
        .param("mode", isSubmit ? "submit" : "run")
        .query(UUID.class)
        .list();
  }
}
