package dev.faultline.submission.pages;

import dev.faultline.content.Language;
import dev.faultline.content.LessonBacklinks;
import dev.faultline.diagram.SequenceDiagram;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.Verdict.Counterexample;
import dev.faultline.panel.simulation.SimulationPanelService;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.submission.LowerCaseEnumNames;
import dev.faultline.submission.PassedStageCount;
import dev.faultline.submission.StoredSubmission;
import dev.faultline.submission.SubmissionStatus;
import dev.faultline.submission.UnexecutedLines;
import dev.faultline.submission.VerdictLocalizedText;
import dev.faultline.submission.VerdictShareTable;
import dev.faultline.submission.job.GradingQueueReader;
import dev.faultline.submission.run.CounterexampleView;
import dev.faultline.submission.run.StoredFailingRun;
import dev.faultline.submission.run.TraceJsonReader;
import dev.faultline.web.content.ContentSnapshotHolder;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Makes what templates show from how far a submission has got.
@Component
final class SubmissionViewFactory {

  private final ContentSnapshotHolder contentHolder;
  private final GradingQueueReader queue;
  private final PassedSubmissionUnlockService sequels;
  private final PassedStageCount stages;
  private final VerdictShareTable shared;

  SubmissionViewFactory(
      ContentSnapshotHolder contentHolder,
      GradingQueueReader queue,
      PassedSubmissionUnlockService sequels,
      PassedStageCount stages,
      VerdictShareTable shared) {
    this.contentHolder = contentHolder;
    this.queue = queue;
    this.sequels = sequels;
    this.stages = stages;
    this.shared = shared;
  }

  SubmissionView view(StoredSubmission submission, SubmissionStatus status, Language language) {
    return view(submission, status, status.verdict(), language);
  }

  /// @param shown the verdict whose failure is displayed: the submission's own, or that of one of
  ///   its scenarios
  SubmissionView view(
      StoredSubmission submission,
      SubmissionStatus status,
      @Nullable Verdict shown,
      Language language) {
    VerdictLocalizedText words = words(submission, language);
    String url = "/" + language.code() + "/submissions/" + submission.id();
    Optional<StageResultViewFactory> byStage =
        contentHolder
            .current()
            .catalogue()
            .exercise(submission.exercise())
            .map(exercise -> new StageResultViewFactory(exercise, status, url, words, language));
    return new SubmissionView(
        submission.id().toString(),
        url,
        url + "/events",
        status.isOver() ? "done" : LowerCaseEnumNames.of(status.state()),
        place(submission, status),
        LowerCaseEnumNames.of(submission.mode()),
        codeOf(submission),
        byStage.map(views -> views.stages(shown)).orElse(List.of()),
        verdict(submission, status, shown, words, language),
        shown == null
            ? null
            : byStage
                .flatMap(views -> views.failure(shown))
                .map(it -> sequels.hidesSolutions(submission) ? it.withoutSolution() : it)
                .orElse(null),
        status.verdict() == null ? "" : secondLook(submission),
        sequels.sequel(submission, status.verdict(), language),
        status.verdict() == null ? null : sharing(submission, language));
  }

  /// How far the second look is; empty where there is none.
  String secondLook(StoredSubmission submission) {
    return sequels.look(submission).map(LowerCaseEnumNames::of).orElse("");
  }

  /// How the verdict on `submission` is given to others.
  SubmissionView.Sharing sharing(StoredSubmission submission, Language language) {
    return new SubmissionView.Sharing(
        submission.id().toString(),
        "/" + language.code() + "/submissions/" + submission.id() + "/shared",
        shared
            .token(submission.id())
            .map(token -> VerdictShareTable.address(token, language))
            .orElse(""));
  }

  /// What `verdict` on `submission` reached for the first time. What was taken back reached nothing
  /// new.
  Optional<PassedStageCount.Reached> advance(
      StoredSubmission submission, @Nullable Verdict verdict, Language language) {
    return Optional.ofNullable(verdict)
        .flatMap(it -> stages.reached(submission, it, language))
        .filter(PassedStageCount.Reached::isNew)
        .filter(_ -> sequels.look(submission).isEmpty());
  }

  /// To the exercise in its lesson, while it is there.
  List<LessonBacklinks.Way> waysBack(StoredSubmission submission, Language language) {
    return new LessonBacklinks(
            contentHolder.current().catalogue().holding(submission.exercise()), language)
        .fromExercise(submission.exercise());
  }

  /// A form ends its lines in another way than an editor.
  private static @Nullable Integer codeOf(StoredSubmission submission) {
    return submission.files().size() == 1
        ? (Integer) submission.files().getFirst().text().replace("\r\n", "\n").hashCode()
        : null;
  }

  /// The place in line, from 1; 0 when it does not wait.
  int place(StoredSubmission submission, SubmissionStatus status) {
    return switch (status.state()) {
      case QUEUED -> queue.ahead(submission.id()) + 1;
      case COMPILING, RUNNING, DONE, SUPERSEDED, WITHHELD, SET_ASIDE -> 0;
    };
  }

  VerdictLocalizedText words(StoredSubmission submission, Language language) {
    @Nullable String engine =
        contentHolder
            .current()
            .catalogue()
            .exercise(submission.exercise())
            .map(exercise -> exercise.spec().engine())
            .orElse(null);
    return VerdictLocalizedText.of(engine, language);
  }

  private @Nullable VerdictView verdict(
      StoredSubmission submission,
      SubmissionStatus status,
      @Nullable Verdict shown,
      VerdictLocalizedText words,
      Language language) {
    @Nullable Verdict verdict = status.verdict();
    if (verdict != null && shown != null) {
      return verdict(submission, verdict, shown, words, language);
    }
    return status.isOver() ? ungraded(LowerCaseEnumNames.of(status.state()), words) : null;
  }

  private static VerdictView ungraded(String reason, VerdictLocalizedText words) {
    return new VerdictView(
        "inconclusive",
        reason,
        words.render(Sentence.of(reason)),
        words.render(Sentence.of(reason + ".about")),
        "",
        0,
        List.of(),
        null,
        0,
        0,
        0,
        0,
        "",
        null,
        null);
  }

  private VerdictView verdict(
      StoredSubmission submission,
      Verdict verdict,
      Verdict shown,
      VerdictLocalizedText words,
      Language language) {
    // A learner who opens another scenario wants its failure, which a passed stage would fold away.
    String advance =
        advance(submission, verdict, language)
            .filter(_ -> shown.equals(verdict))
            .map(words::advance)
            .orElse("");
    Verdict.Output output = shown.output();
    return new VerdictView(
        LowerCaseEnumNames.of(verdict.verdict()),
        LowerCaseEnumNames.of(shown.reason()),
        words.headline(shown),
        words.explanation(shown),
        words.propertyName(shown),
        verdict.score(),
        verdict.compile().stream()
            .map(message ->
                new VerdictView.CompileLine(
                    message.file(),
                    message.line(),
                    message.column(),
                    message.severity(),
                    words.message(message)))
            .toList(),
        counterexample(submission.id(), shown, words, language),
        verdict.millis().compile(),
        verdict.millis().run(),
        verdict.steps().used(),
        verdict.steps().budget(),
        advance,
        output == null ? null : new VerdictView.Output(words.title(output), output.text()),
        UnexecutedLines.of(verdict, submission.files(), words).orElse(null));
  }

  private static @Nullable CounterexampleView counterexample(
      UUID submission, Verdict verdict, VerdictLocalizedText words, Language language) {
    @Nullable Counterexample shown = verdict.counterexample();
    if (shown == null
        || !(TraceJsonReader.read(shown.traceJson())
            instanceof TraceJsonReader.Reading.Whole whole)) {
      return null;
    }
    StoredFailingRun run = new StoredFailingRun(shown.traceJson(), shown.brokenAt(), shown.says());
    String url = "/" + language.code() + "/runs/" + run.hash();
    SequenceDiagram diagram =
        SequenceDiagram.of(whole.trace(), shown.brokenAt(), language.locale());
    Optional<ReplayableRun> replay = TraceJsonReader.replay(run.json());
    replay.map(ReplayableRun::plan).ifPresent(diagram::cutBy);
    return new CounterexampleView(
        url,
        words.render(shown.says()),
        shown.brokenAt(),
        whole.isMinimal(),
        whole.isSearched(),
        CounterexampleView.draw(diagram, url, SequenceDiagram.NONE, false),
        replay.isEmpty()
            ? ""
            : SimulationPanelService.address(
                whole.trace(), run.hash(), submission, run.brokenAt(), language));
  }
}
