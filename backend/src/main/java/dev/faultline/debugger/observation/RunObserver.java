package dev.faultline.debugger.observation;

import dev.faultline.content.model.Language;
import dev.faultline.debugger.DebuggerService;
import dev.faultline.debugger.DescribedTrace;
import dev.faultline.failingrun.StoredFailingRun;
import dev.faultline.failingrun.TraceJsonReader;
import dev.faultline.grader.DebugResult;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.Submission;
import dev.faultline.runner.DebugRequest;
import dev.faultline.runner.debug.CallRecording;
import dev.faultline.sim.TraceExcerpt;
import dev.faultline.web.RequestRefusedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Replays a failing run, and chooses its observations.
public final class RunObserver {
  private static final System.Logger LOG = System.getLogger(RunObserver.class.getName());
  private static final int MAX_OBSERVATIONS = 5;
  private static final int MIN_RANK = 40;

  /// Beside a strong finding, a weak one would only distract.
  private static final int MAX_RANK_GAP = 30;

  private RunObserver() {}

  /// At most five observations; none if the exercise hides its runs, or the submission does not
  /// reproduce this one.
  ///
  /// @param replayer replays a run with the code of `submission`
  public static List<Observation> observe(
      Submission submission,
      StoredFailingRun stored,
      Function<DebugRequest, DebugResult> replayer,
      Language language) {
    ExerciseSpec exercise = submission.exercise();
    if (!(TraceJsonReader.read(stored.json())
        instanceof TraceJsonReader.ReadResult.Parsed parsed)) {
      return List.of();
    }
    try {
      CallRecording recording = DebuggerService.record(exercise, stored, replayer);
      RunDependencies run =
          new RunDependencies(
              DescribedTrace.of(parsed.trace(), language), recording, stored.violationAt());
      ObservationWriter writer = new ObservationWriter(run, submission.files(), language);
      return choose(
          run,
          TraceJsonReader.replay(stored.json())
              .filter(_ -> !TraceExcerpt.isExcerpt(parsed.trace()))
              .flatMap(it -> FaultFindings.of(run, it, parsed.isMinimal(), writer)),
          writer);
    } catch (RequestRefusedException _) {
      return List.of();
    } catch (RuntimeException e) {
      // The verdict stands without its explanation.
      LOG.log(System.Logger.Level.ERROR, "a run of " + exercise.id() + " could not be observed", e);
      return List.of();
    }
  }

  /// The best finding of each kind, and then the faults.
  static List<Observation> choose(
      RunDependencies run, Optional<Finding> faults, ObservationWriter writer) {
    // An excerpt cannot show what the code never did.
    boolean isWhole = !TraceExcerpt.isExcerpt(run.described.trace());
    List<Finding> ranked =
        Stream.of(
                new CrashFindings(run).all(),
                new CauseFindings(run).all(),
                isWhole ? new OmissionFindings(run).all() : Stream.<Finding>of())
            .flatMap(it -> it)
            .filter(it -> it.rank() >= MIN_RANK)
            .sorted(Comparator.comparingInt(it -> -it.rank()))
            .toList();
    // The calls before the failure always have a place, and each node's role may have one.
    Set<Object> kinds = new HashSet<>(Set.of("steps"));
    List<Finding> chosen =
        new ArrayList<>(
            ranked.stream()
                .filter(it -> it.rank() >= ranked.getFirst().rank() - MAX_RANK_GAP)
                .filter(it ->
                    kinds.add(it.kind().equals("role") ? it.steps().getFirst().node() : it.kind()))
                .limit(MAX_OBSERVATIONS - 1 - faults.stream().count())
                .toList());
    List<RunStep> shown =
        chosen.stream().filter(Finding::describesSteps).flatMap(it -> it.steps().stream()).toList();
    ranked.stream()
        .filter(it -> it.kind().equals("steps"))
        .map(it ->
            new Finding(
                it.rank(),
                it.says(),
                it.steps().stream()
                    .filter(step -> !shown.contains(step))
                    .limit(shown.size() < 3 ? 6 : run.stall.isPresent() ? 3 : 4)
                    .toList()))
        .filter(it -> !it.steps().isEmpty())
        .forEach(chosen::add);
    chosen.sort(Comparator.comparingInt(it -> -it.rank()));
    faults.ifPresent(chosen::add);
    return chosen.stream().map(writer::write).toList();
  }
}
