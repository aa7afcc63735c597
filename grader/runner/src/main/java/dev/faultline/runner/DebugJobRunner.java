package dev.faultline.runner;

import dev.faultline.custom.run.SpecException;
import dev.faultline.runner.debug.CallRecorder;
import dev.faultline.runner.debug.CallRecording;
import dev.faultline.runner.debug.CallWindow;
import dev.faultline.runner.debug.RunRecorder;
import dev.faultline.runner.debug.TaskRecorder;
import dev.faultline.runner.debug.ValueRenderer;
import dev.faultline.runner.ipc.FrameFieldReader;
import dev.faultline.runner.ipc.IpcFrame;
import dev.faultline.runner.ipc.MalformedFrameException;
import dev.faultline.runner.question.Question;
import dev.faultline.runner.question.QuestionGenerator;
import dev.faultline.runner.question.QuestionRuns;
import dev.faultline.runner.savedtest.SavedRun;
import dev.faultline.runner.savedtest.SavedTestResult;
import dev.faultline.runner.savedtest.SavedTestRunner;
import dev.faultline.sim.Engine;
import dev.faultline.sim.PanelControls;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Property;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.RunListener;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceExcerpt;
import dev.faultline.sim.flow.FlowEngine;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.trace.Stall;
import dev.faultline.sim.trace.TraceJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Executes a [DebugRequest]. For the debugger, it replays one run twice: the first replay reads no
/// fields, and gives the trace and the position of every call; the second records a window of
/// calls. Other requests replay runs to generate questions, to run saved tests or to count a
/// [RunTally].
///
/// A *call* is one callback into the learner's strategy. Its *position* is the index of the event
/// at which it begins, or in a traffic simulation (a *flow*) its time in microseconds.
/// `reuseCheck.taint()` keeps this process from being used for another job.
final class DebugJobRunner {

  /// The window is smaller in a traffic simulation, which makes many similar calls.
  private static final int MAX_FLOW_CALLS = 400;

  /// If a run's trace is too large for a report, only this many events are kept.
  private static final int EXCERPT_EVENTS = 2_000;

  /// The time for all of a learner's saved tests together. It is checked between runs; only the
  /// step budget can end a run that is in progress.
  private static final Duration TEST_TIME = Duration.ofSeconds(10);

  private final GradingJob job;
  private final DebugRequest request;
  private final RunnerReuseCheck reuseCheck;
  private CallRecording recording = CallRecording.EMPTY;
  private List<Question> questions = List.of();

  /// Repeats the same run whenever it is called.
  interface Replay {
    RunResult run(Strategy strategy, RunListener listener, boolean withTrace);
  }

  DebugJobRunner(IpcFrame frame, RunnerReuseCheck reuseCheck) throws MalformedFrameException {
    FrameFieldReader in = new FrameFieldReader(frame.payload());
    job = GradingJob.from(new IpcFrame(IpcFrame.Type.JOB, in.bytes(IpcFrame.MAX_BYTES)));
    request = DebugRequest.read(in);
    in.end();
    this.reuseCheck = reuseCheck;
  }

  /// The calls that [#run] has recorded.
  CallRecording recording() {
    return recording;
  }

  /// The questions that [#run] has generated.
  List<Question> questions() {
    return questions;
  }

  RunnerReport run() throws IOException, ReflectiveOperationException {
    LoadedEngine engine = LoadedEngine.of(job);
    job.spec().ifPresent(_ -> reuseCheck.onLoaded(engine.apiLoader()));
    return switch (LoadedStrategy.of(job, engine)) {
      case LoadedStrategy.Failed(RunOutcome.Stopped cause) -> {
        reuseCheck.taint();
        yield new RunnerReport.RunCompleted("", cause, List.of(), /* isTruncated= */ false);
      }
      case LoadedStrategy.Loaded loaded -> {
        reuseCheck.onLoaded(loaded.loader());
        if (request.anchor() == DebugRequest.Anchor.QUESTIONS) {
          questions = generate(engine.engine(), loaded);
          yield new RunnerReport.Done();
        }
        if (!request.tests().isEmpty()) {
          yield test(engine.engine(), loaded.strategy());
        }
        yield request.equals(DebugRequest.TALLY)
            ? tally(engine.engine(), loaded.strategy())
            : run(engine.engine(), loaded);
      }
    };
  }

  private RunnerReport test(Engine engine, Strategy strategy) {
    long deadline = System.nanoTime() + TEST_TIME.toNanos();
    BiFunction<RunSpec, Integer, RunResult> simulator =
        (spec, maxEvents) -> {
          if (System.nanoTime() - deadline > 0) {
            throw new CancellationException();
          }
          RunResult result =
              AbortedRunClassifier.catching(() ->
                  engine.run(spec, strategy, new RunOptions(job.stepBudget(), true, maxEvents)));
          reuseCheck.onOutcome(result.outcome());
          return result;
        };
    List<SavedTestResult> results = new ArrayList<>();
    for (String test : request.tests()) {
      try {
        results.add(new SavedTestRunner(SavedRun.decode(test), engine, simulator).run());
      } catch (CancellationException _) {
        break;
      } catch (SpecException | IllegalArgumentException _) {
        // The engine rejects the plan of another milestone, or of an earlier version.
        reuseCheck.taint();
        results.add(new SavedTestResult(SavedTestRunner.misfit("exercise")));
      }
    }
    return new RunnerReport.Tested(results);
  }

  private List<Question> generate(Engine engine, LoadedStrategy.Loaded loaded) {
    QuestionRuns runs =
        new QuestionRuns(
            (spec, strategy, options) -> runMutant(() -> engine.run(spec, strategy, options)),
            loaded.strategy(),
            loaded.loader(),
            job.stepBudget());
    List<List<Supplier<ReplayableRun>>> families =
        job.families().stream()
            .map(family ->
                family.visibleSeeds().stream()
                    .map(seed -> scenario(engine, family.id(), seed))
                    .toList())
            .toList();
    // Search the class files' bytes for the constant. There, a short string follows the tag 1 and
    // two bytes that hold its length.
    String code =
        job.classes().stream()
            .map(it -> new String(it.bytes(), StandardCharsets.ISO_8859_1))
            .collect(Collectors.joining());
    Predicate<String> isLiteral =
        it -> it.length() > 2 && code.contains("\1\0" + (char) it.length() + it);
    List<Property> properties =
        engine.roles().stream()
            .filter(it -> it.id().equals(job.role()))
            .flatMap(it -> it.properties().stream())
            .toList();
    List<Question> generated =
        new QuestionGenerator(runs, properties, isLiteral)
            .generate(families, request.position(), request.focus());
    if (runs.wasAborted()) {
      reuseCheck.taint();
    }
    return generated;
  }

  private Supplier<ReplayableRun> scenario(Engine engine, String family, long seed) {
    return () ->
        new ReplayableRun(
            job.role(), family, engine.plan(job.role(), family, seed), RecordedRandomDraws.NONE);
  }

  private RunResult runMutant(Supplier<RunResult> run) {
    try {
      RunResult result = AbortedRunClassifier.catching(run);
      reuseCheck.onOutcome(result.outcome());
      return result;
    } catch (SpecException e) {
      // A mutant may do what the spec's author did not expect. Its run then yields no question.
      reuseCheck.taint();
      return new RunResult(
          new RunOutcome.Inconclusive(RunnerReport.SpecFailed.of(e).reason()),
          0,
          0,
          job.stepBudget(),
          0,
          0,
          null);
    }
  }

  /// Counts the events of the job's visible runs. If one of them does not pass, there are no
  /// totals, because the learner reads them as the faults that the code has survived.
  private RunnerReport tally(Engine engine, Strategy strategy) {
    RunTally tally = new RunTally();
    RunOptions options = new RunOptions(job.stepBudget(), false, Integer.MAX_VALUE, tally);
    for (GradingJob.Family family : job.families()) {
      for (long seed : family.visibleSeeds()) {
        Plan plan = engine.plan(job.role(), family.id(), seed);
        RunSpec spec = new RunSpec(job.role(), family.id(), plan, RandomSource.ofSeed(seed));
        RunOutcome outcome =
            AbortedRunClassifier.catching(() -> engine.runIfValid(spec, strategy, options))
                .outcome();
        reuseCheck.onOutcome(outcome);
        if (!(outcome instanceof RunOutcome.Passed)) {
          return new RunnerReport.Measured(List.of());
        }
        tally.endRun(plan);
      }
    }
    return new RunnerReport.Measured(tally.totals());
  }

  private RunnerReport run(Engine engine, LoadedStrategy.Loaded loaded) throws IOException {
    Replay replay = replay(engine, loaded.strategy());
    // The first replay has an empty window, so it only counts the calls and notes their positions.
    RunRecorder counter =
        recorder(
            engine,
            new CallWindow(0, 0, 0),
            new ValueRenderer(loaded.loader(), List.of()),
            () -> "");
    RunResult result =
        counter.observe(loaded.strategy(), it -> replay.run(it, counter, /* withTrace= */ true));
    reuseCheck.onOutcome(result.outcome());
    Trace trace = result.trace();
    if (trace != null && ReportedTraces.json(trace, TraceJson::write).isEmpty()) {
      int requested = request.run().map(SingleRunRequest::maxEvents).orElse(Integer.MAX_VALUE);
      int size = trace.events().size();
      trace =
          TraceExcerpt.of(
              trace,
              requested < size ? requested : Math.min(EXCERPT_EVENTS, size),
              result.events(),
              List.of());
    }
    // Calls after the end of an excerpt cannot be shown, so they are left out.
    long end =
        trace != null && TraceExcerpt.isExcerpt(trace)
            ? TraceExcerpt.maxEvents(trace)
            : Long.MAX_VALUE;
    long[] positions = Arrays.stream(counter.positions()).takeWhile(it -> it < end).toArray();
    if (trace != null && positions.length > 0 && request.anchor() != DebugRequest.Anchor.NONE) {
      boolean isFlow = FlowEngine.isFlow(engine, job.role());
      int selected = selectedCall(positions, trace, result.outcome(), isFlow);
      CallWindow window =
          request.anchor() == DebugRequest.Anchor.OVERVIEW
              ? CallWindow.overview(selected, positions.length)
              : new CallWindow(
                  selected, isFlow ? MAX_FLOW_CALLS : CallRecording.MAX_CALLS, positions.length);
      ValueRenderer renderer =
          new ValueRenderer(loaded.loader(), isFlow ? List.of() : trace.nodes());
      RunRecorder recorder = recorder(engine, window, renderer, OutputCapture::take);
      var second =
          OutputCapture.of(() ->
              recorder.observe(
                  loaded.strategy(), it -> replay.run(it, recorder, /* withTrace= */ false)));
      reuseCheck.onOutcome(second.result().outcome());
      if (renderer.wasAborted()) {
        reuseCheck.taint();
      }
      recording = window.toRecording();
    }
    return InteractiveRunnerSession.report(result, trace);
  }

  private RunRecorder recorder(
      Engine engine, CallWindow window, ValueRenderer renderer, Supplier<String> output) {
    return engine.controls(job.role()) == PanelControls.STEPS
        ? new TaskRecorder(window, renderer, output)
        : new CallRecorder(window, renderer, output);
  }

  private Replay replay(Engine engine, Strategy unobserved) throws IOException {
    SingleRunRequest run = request.run().orElse(null);
    if (run == null) {
      return new ModelCheckJobRunner(job, engine).replay(job.families().getFirst(), unobserved);
    }
    RunSpec spec = InteractiveRunnerSession.runSpec(run);
    return (strategy, listener, withTrace) ->
        AbortedRunClassifier.catching(() ->
            engine.run(
                spec,
                strategy,
                new RunOptions(job.stepBudget(), withTrace, run.maxEvents(), listener)));
  }

  /// The last call that begins at or before the request's anchor.
  private int selectedCall(long[] positions, Trace trace, RunOutcome outcome, boolean isFlow) {
    if (request.anchor() == DebugRequest.Anchor.CALL) {
      return Math.clamp(request.position(), 0, positions.length - 1);
    }
    long failure =
        outcome instanceof RunOutcome.Broken violation
            ? Stall.of(trace, violation.brokenAt())
                .map(it -> beforeSend(trace, it.focus()))
                .orElse(violation.brokenAt())
            : Long.MAX_VALUE;
    int event =
        Math.clamp(
            request.anchor() == DebugRequest.Anchor.EVENT ? request.position() : failure,
            0,
            trace.events().size() - 1);
    long micros =
        request.anchor() == DebugRequest.Anchor.TIME
            ? request.position()
            : trace.events().get(event).timeMicros();
    long limit = isFlow ? micros : event;
    return (int) Math.max(0, Arrays.stream(positions).takeWhile(it -> it <= limit).count() - 1);
  }

  /// An event within the call that caused `event`. For a send, that is the event before it, because
  /// another call may have the position of the send itself.
  private static int beforeSend(Trace trace, int event) {
    return trace.events().get(event).kind() == TraceEvent.Kind.SEND ? event - 1 : event;
  }
}
