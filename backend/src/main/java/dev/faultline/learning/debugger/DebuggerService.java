package dev.faultline.learning.debugger;

import dev.faultline.content.model.Language;
import dev.faultline.grader.DebugResult;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.ReplayCompatibility;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.infrastructure.web.SubmittedSourceLimits;
import dev.faultline.learning.exercise.draft.DraftFiles;
import dev.faultline.learning.failingrun.FailingRunTable;
import dev.faultline.learning.failingrun.StoredFailingRun;
import dev.faultline.learning.failingrun.TraceJsonReader;
import dev.faultline.learning.panel.simulation.SimulationPanelService;
import dev.faultline.learning.snapshot.PanelSnapshotTable.CodeSnapshot;
import dev.faultline.learning.submission.grading.GraderGateway;
import dev.faultline.runner.DebugRequest;
import dev.faultline.runner.SingleRunRequest;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceExcerpt;
import dev.faultline.sim.flow.FlowEngine;
import dev.faultline.sim.flow.InvalidFlowScriptException;
import dev.faultline.sim.flow.TrafficScript;
import dev.faultline.sim.replay.ReplayableRun;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

/// Finds the run that a learner wants to debug, and has the grader replay it with recording on. The
/// run is a stored failing run, the run in a simulation panel, or a traffic script. The learner can
/// also replay it with *edited* code, to try a fix. Unedited code must reproduce a stored trace.
@Service
public final class DebuggerService {

  private final FailingRunTable runs;
  private final SimulationPanelService panels;
  private final GraderGateway grader;

  DebuggerService(FailingRunTable runs, SimulationPanelService panels, GraderGateway grader) {
    this.runs = runs;
    this.panels = panels;
    this.grader = grader;
  }

  /// The run to replay.
  ///
  /// @param stored the trace that unedited code must reproduce; empty in a panel
  /// @param message the failure message of the stored run
  /// @param hasDiagram whether the debugger draws the run's sequence diagram
  private record Target(
      DebugRequest request,
      Optional<Trace> stored,
      Optional<Sentence> message,
      boolean hasDiagram) {

    Target(DebugRequest request) {
      this(request, Optional.empty(), Optional.empty(), /* hasDiagram= */ false);
    }
  }

  DebuggerView open(
      ExerciseSpec exercise, CodeSnapshot stored, DebuggerForm form, Language language) {
    requireTraces(exercise);
    boolean isEdited = form.source() != null;
    return replay(
        submission(exercise, stored, form),
        target(form, exercise),
        isEdited,
        stored.visitor(),
        language);
  }

  /// Opens `run`. It ignores any run that `form` names, and takes only its position and code.
  DebuggerView open(
      ExerciseSpec exercise,
      CodeSnapshot stored,
      PinnedRun run,
      DebuggerForm form,
      Language language) {
    requireTraces(exercise);
    boolean isEdited = run.isEdited() || form.source() != null;
    Target target =
        run.hash() != null
            ? storedRun(
                runs.find(run.hash()).orElseThrow(RequestRefusedException::notFound),
                form::toRequest,
                exercise,
                isEdited)
            : new Target(
                form.toRequest(Optional.ofNullable(run.inputs()), ""),
                Optional.empty(),
                Optional.empty(),
                /* hasDiagram= */ true);
    return replay(submission(exercise, stored, form), target, isEdited, stored.visitor(), language);
  }

  /// Opens `run` at `call`, unless `form` asks for another part of it.
  public DebuggerView open(
      Submission submission,
      SingleRunRequest run,
      int call,
      DebuggerForm form,
      UUID learner,
      Language language) {
    requireTraces(submission.exercise());
    DebugRequest request =
        form.call() == null && form.event() == null
            ? new DebugRequest(Optional.of(run), "", DebugRequest.Anchor.CALL, call)
            : form.toRequest(Optional.of(run), "");
    return replay(submission, new Target(request), /* isEdited= */ false, learner, language);
  }

  /// Has `replayer` record an overview of a stored run.
  ///
  /// @throws RequestRefusedException if the run is hidden, or is not reproduced
  public static DebugResult.Replayed record(
      ExerciseSpec exercise, StoredFailingRun run, Function<DebugRequest, DebugResult> replayer) {
    requireTraces(exercise);
    Target target =
        storedRun(
            run,
            (replay, family) -> new DebugRequest(replay, family, DebugRequest.Anchor.OVERVIEW, 0),
            exercise,
            /* isEdited= */ false);
    if (replayer.apply(target.request()) instanceof DebugResult.Replayed replayed
        && traceOf(replayed.run().traceJson(), exercise)
            .map(Trace::digest)
            .equals(target.stored().map(Trace::digest))) {
      return replayed;
    }
    throw changed();
  }

  /// The inputs of the run that `form` names; empty for the counterexample of a model check.
  public Optional<SingleRunRequest> runOf(DebuggerForm form, ExerciseSpec exercise) {
    return target(form, exercise).request().run();
  }

  /// Refuses if `exercise` does not reveal its runs.
  public static void requireTraces(ExerciseSpec exercise) {
    if (exercise.reveal() != ExerciseSpec.Reveal.TRACE) {
      throw RequestRefusedException.of(HttpStatus.FORBIDDEN, "debug-hidden");
    }
  }

  private static Submission submission(
      ExerciseSpec exercise, CodeSnapshot stored, DebuggerForm form) {
    List<SourceFile> files =
        form.source() == null
            ? stored.files()
            : DraftFiles.split(exercise, SubmittedSourceLimits.checkedDraft(form.source()));
    return new Submission(exercise, files, Submission.Mode.RUN);
  }

  private DebuggerView replay(
      Submission submission, Target target, boolean isEdited, UUID learner, Language language) {
    ExerciseSpec exercise = submission.exercise();
    DebuggerViewFactory views =
        new DebuggerViewFactory(submission, target.request(), isEdited, language);
    return switch (grader.debug(submission, target.request(), learner)) {
      case DebugResult.Refused refused -> views.refused(refused.diagnostics());
      case DebugResult.Failed _,
          DebugResult.Tallied _,
          DebugResult.Tested _,
          DebugResult.Questions _ ->
          throw RequestRefusedException.of(HttpStatus.SERVICE_UNAVAILABLE, "debug-failed");
      case DebugResult.SpecFailed(String file) ->
          throw RequestRefusedException.of(HttpStatus.UNPROCESSABLE_CONTENT, "panel-spec", file);
      case DebugResult.Replayed replayed -> {
        // Unedited code must reproduce the stored trace. If that trace is only an excerpt, or the
        // replay passes, the replay has no failure of its own, so the stored message is shown.
        Optional<Trace> trace = traceOf(replayed.run().traceJson(), exercise);
        if (!isEdited
            && target.stored().isPresent()
            && !trace.map(Trace::digest).equals(target.stored().map(Trace::digest))) {
          throw changed();
        }
        if (!isEdited
            && target
                .stored()
                .filter(it ->
                    TraceExcerpt.isExcerpt(it)
                        || replayed.run().outcome() instanceof RunOutcome.Passed)
                .isPresent()) {
          yield views.beforeFailure(
              replayed, target.stored().orElseThrow(), target.message().orElseThrow());
        }
        yield views.replayed(replayed, trace, target.hasDiagram());
      }
    };
  }

  /// Returns the run that `form` names: a stored failing run, a panel's run or a traffic script.
  private Target target(DebuggerForm form, ExerciseSpec exercise) {
    if (form.run() != null) {
      return storedRun(form.run(), form, exercise);
    }
    SingleRunRequest run =
        form.panel() != null
            ? panels.request(form.panel(), exercise.engine(), exercise.role())
            : trafficRun(form.script(), exercise);
    return new Target(form.toRequest(Optional.of(run), ""));
  }

  private Target storedRun(String hash, DebuggerForm form, ExerciseSpec exercise) {
    StoredFailingRun run =
        Optional.of(hash)
            .filter(it -> it.matches("[0-9a-f]{32}"))
            .flatMap(runs::find)
            .orElseThrow(RequestRefusedException::notFound);
    return storedRun(run, form::toRequest, exercise, form.source() != null);
  }

  private static Target storedRun(
      StoredFailingRun run,
      BiFunction<Optional<SingleRunRequest>, String, DebugRequest> request,
      ExerciseSpec exercise,
      boolean isEdited) {
    if (run.isPurged()) {
      throw RequestRefusedException.of(HttpStatus.GONE, "run-let-go");
    }
    Trace trace = traceOf(run.json(), exercise).orElseThrow(RequestRefusedException::notFound);
    // Another version of a spec may not understand the plan.
    if (exercise.custom().isPresent()
        && !ReplayCompatibility.canReplay(trace.engineVersion(), exercise.engineVersion())) {
      throw changed();
    }
    // A fix must get through the whole run, and not only its excerpt.
    int maxEvents = isEdited ? Integer.MAX_VALUE : TraceExcerpt.maxEvents(trace);
    Optional<SingleRunRequest> replay =
        TraceJsonReader.replay(run.json())
            .map(it -> new SingleRunRequest(it.encode(), "", maxEvents));
    // A run without a replay can only be found again by its family's model check.
    if (replay.isEmpty()
        && exercise.families().stream()
            .noneMatch(it -> it.isModelChecked() && it.id().equals(trace.family()))) {
      throw RequestRefusedException.of(HttpStatus.GONE, "panel-no-replay");
    }
    return new Target(
        request.apply(replay, trace.family()),
        Optional.of(trace),
        Optional.of(run.message()),
        /* hasDiagram= */ true);
  }

  private static SingleRunRequest trafficRun(@Nullable String text, ExerciseSpec exercise) {
    if (text == null || !(Engines.named(exercise.engine()) instanceof FlowEngine engine)) {
      throw RequestRefusedException.of(HttpStatus.BAD_REQUEST, "panel-link");
    }
    try {
      TrafficScript script = TrafficScript.read(text);
      engine.flow(exercise.role()).check(script);
      return SingleRunRequest.of(
          new ReplayableRun(exercise.role(), "panel", script.plan(), RecordedRandomDraws.NONE));
    } catch (InvalidFlowScriptException _) {
      throw RequestRefusedException.of(HttpStatus.BAD_REQUEST, "panel-link");
    }
  }

  /// Empty unless `json` is a trace of `exercise` with an event.
  public static Optional<Trace> traceOf(String json, ExerciseSpec exercise) {
    return TraceJsonReader.read(json)
                instanceof TraceJsonReader.ReadResult.Parsed(Trace trace, _, _)
            && trace.engine().equals(exercise.engine())
            && trace.role().equals(exercise.role())
            && !trace.events().isEmpty()
        ? Optional.of(trace)
        : Optional.empty();
  }

  private static RequestRefusedException changed() {
    return RequestRefusedException.of(HttpStatus.CONFLICT, "debug-changed");
  }
}
