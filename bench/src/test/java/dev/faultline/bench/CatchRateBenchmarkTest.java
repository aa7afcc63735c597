package dev.faultline.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.bench.CatchRateBenchmark.Group;
import dev.faultline.content.validation.ArchiveGrader.Outcome;
import dev.faultline.content.validation.ArchiveGrader.Result;
import java.util.List;
import org.junit.jupiter.api.Test;

class CatchRateBenchmarkTest {

  private static final List<Result> RESULTS =
      List.of(
          result("dns/resolver", Outcome.FAILS_FIRST_VERDICT),
          result("dns/resolver", Outcome.FAILS_EXTENDED_CHECK),
          result("snapshots/database", Outcome.FAILS_FIRST_VERDICT),
          result("snapshots/database", Outcome.PASSES),
          result("snapshots/database", Outcome.NO_VERDICT));

  @Test
  void trialRatesShortExercisesAndTheProjectApart() {
    assertThat(table(Group.TRIAL, RESULTS))
        .containsExactly(
            "| `catch-rate trial, short exercises` | 100 | 100 to 100 | % | 2 | 95.0 | met |",
            "| `catch-rate trial, project` | 33.3 | 33.3 to 33.3 | % | 3 | 90.0 | missed |",
            "| `catch-rate trial, no verdict` | 20.0 | 20.0 to 20.0 | % | 5 | 0.000 | missed |");
  }

  @Test
  void tuningSetHasATargetForEachExercise() {
    assertThat(table(Group.TUNING, RESULTS))
        .startsWith(
            "| `catch-rate tuning` | 60.0 | 60.0 to 60.0 | % | 5 |  |  |",
            "| `catch-rate tuning, dns/resolver` | 100 | 100 to 100 | % | 2 | 80.0 | met |",
            "| `catch-rate tuning, snapshots/database` | 33.3 | 33.3 to 33.3 | % | 3 | 80.0 | missed |");
  }

  @Test
  void rateWithoutStrategiesIsLeftOut() {
    assertThat(table(Group.TRIAL, List.of(result("dns/resolver", Outcome.PASSES))))
        .hasSize(2)
        .noneMatch(it -> it.contains("project"));
  }

  private static Result result(String exercise, Outcome outcome) {
    return new Result(exercise, "Wrong.java", outcome, "");
  }

  private static List<String> table(Group group, List<Result> results) {
    return CatchRateBenchmark.rows(group, results).stream()
        .map(it -> BenchmarkRunner.row(it).strip())
        .toList();
  }
}
