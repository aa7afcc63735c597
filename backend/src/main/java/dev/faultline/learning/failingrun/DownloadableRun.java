package dev.faultline.learning.failingrun;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.ReplayCompatibility;
import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Trace;
import dev.faultline.sim.adversary.fuzzer.FuzzFamily;
import dev.faultline.sim.replay.ReplayableRun;
import java.util.Optional;
import java.util.stream.Stream;

/// A failing run that an exercise's Maven project can repeat as a JUnit test.
///
/// @param replay empty for the counterexample of a model check
public record DownloadableRun(
    Exercise exercise, String hash, ScenarioFamilySpec family, Optional<ReplayableRun> replay) {

  /// Empty unless `exercise` offers a project and reveals its runs, and its current engine can
  /// repeat this one.
  public static Optional<DownloadableRun> of(
      Exercise exercise, String hash, Trace trace, Optional<ReplayableRun> replay) {
    ExerciseSpec spec = exercise.spec();
    if (!exercise.isDownloadable()
        || spec.reveal() != ExerciseSpec.Reveal.TRACE
        || !spec.engine().equals(trace.engine())
        || !spec.role().equals(trace.role())
        || !ReplayCompatibility.canReplay(
            trace.engineVersion(), Engines.named(spec.engine()).version())) {
      return Optional.empty();
    }
    return Stream.concat(spec.families().stream(), spec.inherited().stream())
        .filter(it -> FuzzFamily.nameInRuns(it.id()).equals(trace.family()))
        .filter(it -> replay.isPresent() || it.isModelChecked())
        .findFirst()
        .map(it -> new DownloadableRun(exercise, hash, it, replay));
  }

  /// The test's class name, which differs between runs so that a project can keep several.
  public String className() {
    return "FailingRun" + hash.substring(0, 8) + "Test";
  }

  /// The path of the test's source file.
  public String url(Language language) {
    return "/api/exercises/"
        + exercise.id()
        + "/runs/"
        + hash
        + "/test.java?lang="
        + language.code();
  }
}
