package dev.faultline.learning.mytests;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.content.trace.FigureRunInputs;
import dev.faultline.grader.DebugResult;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.compile.SourceDiagnostic;
import dev.faultline.infrastructure.visitor.ComputeLimiter;
import dev.faultline.infrastructure.visitor.Requester;
import dev.faultline.infrastructure.web.Page;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.infrastructure.web.SubmittedSourceLimits;
import dev.faultline.learning.access.ContentAccess;
import dev.faultline.learning.access.ContentAction;
import dev.faultline.learning.debugger.DebuggerService;
import dev.faultline.learning.exercise.draft.DraftFiles;
import dev.faultline.learning.mytests.SavedTestTable.SavedTest;
import dev.faultline.learning.snapshot.PanelSnapshotTable;
import dev.faultline.learning.snapshot.PanelSnapshotTable.CodeSnapshot;
import dev.faultline.runner.DebugRequest;
import dev.faultline.runner.RunnerReport;
import dev.faultline.runner.SingleRunRequest;
import dev.faultline.runner.savedtest.SavedRun;
import dev.faultline.runner.savedtest.SavedTestResult;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.replay.ShareLinkToken;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/// Runs a learner's unsubmitted code in an interactive panel. The panel starts from the exercise's
/// first preset, or from the run of one of the learner's saved tests.
@RestController
final class PlayPages {

  private static final String PATH = "/{language:zh|en}/exercises/{lesson}/{exercise}/play";

  private final SavedTestService tests;
  private final PanelSnapshotTable snapshots;
  private final ComputeLimiter limiter;
  private final ContentAccess access;

  /// @param source the editor's unsubmitted text, with all its files
  /// @param test the id of a saved test, if the request is about one
  record DraftForm(@Nullable String source, @Nullable UUID test) {
    CodeSnapshot code(Requester requester, Exercise exercise) {
      DebuggerService.requireTraces(exercise.spec());
      List<SourceFile> files =
          DraftFiles.split(
              exercise.spec(), SubmittedSourceLimits.checkedDraft(source).replace("\r\n", "\n"));
      return new CodeSnapshot(requester.idOrNew(), exercise.id(), files);
    }
  }

  PlayPages(
      SavedTestService tests,
      PanelSnapshotTable snapshots,
      ComputeLimiter limiter,
      ContentAccess access) {
    this.tests = tests;
    this.snapshots = snapshots;
    this.limiter = limiter;
    this.access = access;
  }

  /// Stores a snapshot of the draft, and redirects to [#open], whose URL survives a reload.
  @PostMapping(PATH)
  Page play(
      @PathVariable String lesson,
      @PathVariable String exercise,
      @ModelAttribute DraftForm form,
      Requester requester) {
    Exercise found = access.exercise(requester, lesson + "/" + exercise, ContentAction.INSPECT);
    return Page.redirect(
        "exercises/"
            + found.id()
            + "/play?code="
            + snapshots.store(form.code(requester, found))
            + (form.test() == null ? "" : "&test=" + form.test()));
  }

  /// @param code the id of a snapshot
  record PlayQuery(@Nullable String code, @Nullable UUID test) {}

  /// Redirects to the panel, or says why the code has no run.
  @GetMapping(PATH)
  Page open(
      Language language,
      @PathVariable String lesson,
      @PathVariable String exercise,
      @ModelAttribute PlayQuery query,
      Requester requester) {
    Exercise found = access.exercise(requester, lesson + "/" + exercise, ContentAction.INSPECT);
    String id = Objects.requireNonNullElse(query.code(), "");
    CodeSnapshot code =
        Optional.of(id)
            .filter(it -> it.matches("[0-9a-f]{32}"))
            .flatMap(snapshots::code)
            .filter(it ->
                it.exercise().equals(found.id())
                    && requester.id().equals(Optional.of(it.visitor())))
            .orElseThrow(() -> RequestRefusedException.of(HttpStatus.NOT_FOUND, "play-gone"));
    PlayedDraft draft = new PlayedDraft(found.spec(), id, code, language);
    if (query.test() == null) {
      return limiter.run(requester.exchange(), () -> openPreset(draft));
    }
    SavedTest test =
        tests.list(requester, found).stream()
            .filter(it -> it.id().equals(query.test()))
            .findFirst()
            .orElseThrow(RequestRefusedException::notFound);
    return limiter.run(requester.exchange(), () -> openTest(draft, test));
  }

  private Page openPreset(PlayedDraft draft) {
    ExerciseSpec spec = draft.exercise();
    Engine engine = Engines.named(spec.engine());
    Preset preset =
        engine.presets(spec.role()).stream()
            .filter(it -> it.role().equals(spec.role()))
            .findFirst()
            .orElseThrow(() -> RequestRefusedException.of(HttpStatus.NOT_FOUND, "play-no-panel"));
    SingleRunRequest run =
        new SingleRunRequest(ReplayableRun.of(preset).encode(), "", FigureRunInputs.MAX_EVENTS);
    DebugResult result = tests.execute(spec, draft.code(), DebugRequest.trace(run));
    if (!(result instanceof DebugResult.Replayed(RunnerReport.RunCompleted report, _, _))) {
      return draft.compileErrors(result);
    }
    if (DebuggerService.traceOf(report.traceJson(), spec).isEmpty()) {
      return draft.withoutTrace(new SavedTestResult(report.outcome()));
    }
    return draft.panel(new ShareLinkToken.Base.Preset(preset.name()), List.of(), report.outcome());
  }

  private Page openTest(PlayedDraft draft, SavedTest test) {
    DebugResult reply = tests.run(draft.exercise(), draft.code(), List.of(test));
    if (!(reply instanceof DebugResult.Tested(List<SavedTestResult> results))
        || results.isEmpty()) {
      return draft.compileErrors(reply);
    }
    SavedTestResult result = results.getFirst();
    if (result.events() <= 0) {
      return draft.withoutTrace(result);
    }
    SingleRunRequest run = new SingleRunRequest(result.replay(), result.token(), result.events());
    String runId =
        snapshots.store(
            draft.code().visitor(),
            new PanelSnapshotTable.RunSnapshot(draft.code().exercise(), test.name(), run));
    return draft.panel(
        new ShareLinkToken.Base.Run(runId), SavedRun.actionsOf(result.token()), result.outcome());
  }

  /// The snapshot `id` of a draft. Its methods build the possible responses.
  private record PlayedDraft(
      ExerciseSpec exercise, String id, CodeSnapshot code, Language language) {

    /// Redirects to the panel, which opens at the failing event if the run failed.
    Page panel(ShareLinkToken.Base base, List<ManualAction> actions, RunOutcome outcome) {
      ShareLinkToken token =
          new ShareLinkToken.Panel(
              exercise.engine(),
              exercise.engineVersion(),
              base,
              new ShareLinkToken.StrategyRef.Submission(id),
              actions);
      return Page.redirect(
          "explore/"
              + token.encode()
              + switch (outcome) {
                case RunOutcome.Broken it -> "?at=" + it.brokenAt();
                case RunOutcome.Stopped it -> "?at=" + it.brokenAt();
                case RunOutcome.Passed _, RunOutcome.Inconclusive _ -> "";
              });
    }

    Page compileErrors(DebugResult result) {
      List<SourceDiagnostic> diagnostics =
          result instanceof DebugResult.Refused it ? it.diagnostics() : List.of();
      return Page.of(
          "play",
          Map.of(
              "playedExercise",
              code.exercise(),
              "errors",
              diagnostics.stream()
                  .filter(it -> it.severity().equals(SourceDiagnostic.ERROR))
                  .toList()));
    }

    Page withoutTrace(SavedTestResult result) {
      return Page.of(
          "play",
          Map.of(
              "playedExercise",
              code.exercise(),
              "result",
              TestResultView.of(result, exercise, language)));
    }
  }
}
