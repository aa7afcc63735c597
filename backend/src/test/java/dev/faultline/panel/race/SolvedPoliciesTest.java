package dev.faultline.panel.race;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.Exercise;
import dev.faultline.engine.cache.admission.CacheAdmissionRole;
import dev.faultline.engine.cache.policy.CacheAccessSequence;
import dev.faultline.engine.cache.replay.AccessTraceFamilyReplay;
import dev.faultline.engine.cache.replay.CacheTraceReplay;
import dev.faultline.engine.cache.replay.NamedAccessTrace;
import dev.faultline.engine.cache.replay.SyntheticAccessTraces;
import dev.faultline.grader.Judge;
import dev.faultline.grader.JudgeOptions;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.process.InteractiveRunner;
import dev.faultline.runner.RunnerReport;
import dev.faultline.runner.StrategyMeasurementRequest;
import dev.faultline.tidy.Shipped;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Whoever has solved an exercise on who is in a cache can let the solution race.
@Tag("integration")
class SolvedPoliciesTest {

  /// Enough for every structure to be full; a tenth of what races are about.
  private static final int LENGTH = 10_000;

  @Test
  void everyRightPolicyGetsThrough() throws Exception {
    CacheAccessSequence whole = SyntheticAccessTraces.of(NamedAccessTrace.ZIPF);
    List<Long> keys = IntStream.range(0, LENGTH).mapToObj(i -> (long) whole.key(i)).toList();
    CacheAccessSequence trace =
        CacheAccessSequence.of(keys.stream().mapToLong(Long::longValue).toArray());
    int figures =
        CacheTraceReplay.capacities(trace, CacheTraceReplay.SIZES).length * CacheTraceReplay.PARTS;

    try (Judge judge = Judge.start(JudgeOptions.defaults().withCompilers(1))) {
      for (Exercise exercise : Shipped.catalogue().exercises()) {
        if (PolicyComparisonResultCache.takes(exercise.spec().engine(), exercise.spec().role())) {
          List<SourceFile> strategies = new ArrayList<>(List.of(exercise.reference()));
          strategies.addAll(exercise.right());
          for (SourceFile strategy : strategies) {
            assertThat(figures(judge, exercise, strategy, keys))
                .as("%s %s", exercise.id(), strategy)
                .hasSize(figures);
            if (exercise.spec().role().equals(CacheAdmissionRole.ID)) {
              assertThat(figures(judge, exercise, strategy, List.of()))
                  .as("%s on the families of its exercise", strategy.name())
                  .isNotEmpty()
                  .doesNotContain(AccessTraceFamilyReplay.STOPPED);
            }
          }
        }
      }
    }
  }

  private static List<Long> figures(
      Judge judge, Exercise exercise, SourceFile strategy, List<Long> keys) throws Exception {
    Judge.Opening opening =
        judge.open(new Submission(exercise.spec(), List.of(strategy), Submission.Mode.RUN));
    try (InteractiveRunner player = ((Judge.Opening.Opened) opening).player()) {
      return player.measure(new StrategyMeasurementRequest(keys))
              instanceof RunnerReport.Measured measured
          ? measured.figures()
          : List.of();
    }
  }
}
