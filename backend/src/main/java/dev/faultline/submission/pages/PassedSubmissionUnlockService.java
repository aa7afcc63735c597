package dev.faultline.submission.pages;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.Exercise;
import dev.faultline.content.Language;
import dev.faultline.content.flow.TrafficFlowPreset;
import dev.faultline.coursework.AssignmentRules;
import dev.faultline.coursework.ItemKey;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.panel.flow.TrafficPanelSettings;
import dev.faultline.panel.race.PolicyComparisonResultCache;
import dev.faultline.submission.ExtendedCheckState;
import dev.faultline.submission.StoredSubmission;
import dev.faultline.submission.SubmissionTables;
import dev.faultline.submission.diff.SourceDiffView;
import dev.faultline.submission.diff.SourceDiffViewFactory;
import dev.faultline.submission.queue.SubmissionStatusService;
import dev.faultline.visitor.progress.NextLearningStep;
import dev.faultline.visitor.progress.NextStepView;
import dev.faultline.visitor.progress.ProgressService;
import dev.faultline.web.RequestRefusedException;
import dev.faultline.web.content.ContentSnapshotHolder;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Provides what a passed submission unlocks: the reference solution and the next step. The
/// reference is shown to whoever passed, hidden runs included, beside the very code that did; for
/// everybody else it is not there. With `solutions: false` it is shown to no learner.
@Component
final class PassedSubmissionUnlockService {

  private final ContentSnapshotHolder contentHolder;
  private final SubmissionStatusService statusService;
  private final SubmissionTables records;
  private final ProgressService standings;
  private final AssignmentRules rules;

  PassedSubmissionUnlockService(
      ContentSnapshotHolder contentHolder,
      SubmissionStatusService statusService,
      SubmissionTables records,
      ProgressService standings,
      AssignmentRules rules) {
    this.contentHolder = contentHolder;
    this.statusService = statusService;
    this.records = records;
    this.standings = standings;
    this.rules = rules;
  }

  /// What comes after `verdict`; null when it opens nothing.
  @Nullable SubmissionNextLinksView sequel(
      StoredSubmission submission, @Nullable Verdict verdict, Language language) {
    CourseCatalogue catalogue = contentHolder.current().catalogue();
    Optional<Exercise> exercise = catalogue.exercise(submission.exercise());
    if (exercise.isEmpty() || verdict == null) {
      return null;
    }
    ExerciseSpec spec = exercise.get().spec();
    @Nullable String race =
        hasRun(verdict) && PolicyComparisonResultCache.takes(spec.engine(), spec.role())
            ? PolicyComparisonResultCache.address(submission.id(), spec.role(), language)
            : null;
    @Nullable String flow = hasRun(verdict) ? flowUrl(submission, exercise.get(), language) : null;
    if (opens(submission, verdict)) {
      @Nullable String comparison =
          exercise.get().showsReference() && !hidesSolutions(submission)
              ? home(language) + "submissions/" + submission.id() + "/comparison"
              : null;
      NextLearningStep next = standings.of(submission.visitor()).after(submission.exercise());
      return new SubmissionNextLinksView(
          comparison, NextStepView.of(next, catalogue, language), race, flow);
    }
    return race == null && flow == null
        ? null
        : new SubmissionNextLinksView(null, null, race, flow);
  }

  /// How far the second look at `submission` is; empty where there is none.
  Optional<ExtendedCheckState> look(StoredSubmission submission) {
    return records.verdicts().look(submission.id());
  }

  private static @Nullable String flowUrl(
      StoredSubmission submission, Exercise exercise, Language language) {
    TrafficPanelSettings.Guest guest =
        new TrafficPanelSettings.Guest.Submitted(submission.id().toString().replace("-", ""));
    return TrafficFlowPreset.first(exercise.spec().engine(), exercise.spec().role())
        .map(preset -> TrafficPanelSettings.opening(preset).with(guest).address(language))
        .orElse(null);
  }

  boolean hidesSolutions(StoredSubmission submission) {
    return rules.of(submission.visitor(), ItemKey.exercise(submission.exercise())).hidesSolutions();
  }

  private static String home(Language language) {
    return "/" + language.code() + "/";
  }

  /// A policy that is not what was asked for may still be a good one.
  private static boolean hasRun(Verdict verdict) {
    return verdict.verdict() == Verdict.Kind.PASSED || verdict.verdict() == Verdict.Kind.FAILED;
  }

  /// The reference beside the submission `id`.
  ///
  /// @throws RequestRefusedException the same one, whether there is no such submission, or it is
  ///   somebody else's, or did not pass, or ran the visible scenarios alone
  SourceDiffView comparison(UUID id, Optional<UUID> visitor, Language language) {
    StoredSubmission submission = statusService.owned(id, visitor);
    @Nullable Verdict verdict = records.verdicts().latest(id).orElse(null);
    Optional<Exercise> exercise =
        contentHolder.current().catalogue().exercise(submission.exercise());
    if (exercise.isEmpty() || !exercise.get().showsReference() || !opens(submission, verdict)) {
      throw RequestRefusedException.notFound();
    }
    if (hidesSolutions(submission)) {
      throw RequestRefusedException.of(HttpStatus.FORBIDDEN, "solution-withheld");
    }
    String url = "/" + language.code() + "/submissions/" + id;
    return SourceDiffViewFactory.of(
        exercise.get().title().in(language),
        url,
        SourceDiffViewFactory.text(submission.files()),
        exercise.get().reference().text(),
        null);
  }

  private static boolean opens(StoredSubmission submission, @Nullable Verdict verdict) {
    return submission.mode() == Submission.Mode.SUBMIT
        && verdict != null
        && verdict.verdict() == Verdict.Kind.PASSED;
  }
}
