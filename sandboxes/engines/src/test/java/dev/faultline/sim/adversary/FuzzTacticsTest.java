package dev.faultline.sim.adversary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.FlawedPaxosNode.Flaw;
import dev.faultline.sim.replay.Shrinker;
import dev.faultline.sim.replay.Shrinker.Shrunk;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What each tactic finds by itself.
@Tag("slow")
class FuzzTacticsTest {

  private static final Engine ENGINE = Engines.named("consensus");
  private static final String ROLE = "node";
  private static final long STEPS = 100_000_000;
  private static final Fuzzer.Runs PLAIN =
      (setting, options) -> ENGINE.run(setting, ENGINE.plain(ROLE), options);

  @ParameterizedTest
  @CsvSource({
    "COUNTS_OLD_PROMISES, 500000",
    "USES_A_BALLOT_TWICE, 10000000",
    "ADDS_UP_ITS_VOTES, 10000000"
  })
  void ambushBringsTwoValuesAboutInARunThatNeedsNoOnlooker(Flaw flaw, int events) {
    Fuzzer.Found found = hunt(OnlineFaultFuzzTactic::new, runs(flaw), 1, events);

    RunSpec again =
        new RunSpec(ROLE, Fuzzer.FAMILY, found.last(), RandomSource.ofSeed(found.seed()));
    breaks(found, "agreement");
    assertThat(runs(flaw).run(again, new RunOptions(STEPS, false)).outcome())
        .isEqualTo(found.outcome());
  }

  /// Chance alone finds these too, in four and in fifteen times as many events.
  @ParameterizedTest
  @CsvSource({"ADDS_UP_ITS_VOTES, 26000000", "IDLES_AFTER_A_CRASH, 2000000"})
  @Tag("full")
  void ambushAimsWellEnoughToFindItEightTimes(Flaw flaw, int events) {
    int left = events;
    for (int seed = 1; seed <= 8; seed++) {
      Fuzzer.Found found = hunt(OnlineFaultFuzzTactic::new, runs(flaw), seed, left);
      assertThat(found.outcome()).isInstanceOf(RunOutcome.Broken.class);
      left -= (int) found.events();
    }
  }

  @Test
  @Tag("integration")
  void acceptorOfThePaperIsSafeOnlyWhileItKeepsTheHighestProposal() {
    breaks(huntWithAll(Flaw.KEEPS_THE_LAST), "agreement");
    assertThat(huntWithAll(Flaw.AS_IN_THE_PAPER).outcome()).isInstanceOf(RunOutcome.Passed.class);
  }

  @Test
  void whatFailsWithAMeddlerFailsAsAPlan() {
    List<RunResult> planned = new ArrayList<>();
    Fuzzer.Runs watched =
        (setting, options) -> {
          RunResult result = runs(Flaw.COUNTS_OLD_PROMISES).run(setting, options);
          if (options.onlooker() == null) {
            planned.add(result);
          }
          return result;
        };

    for (int seed = 0; seed < 10; seed++) {
      breaks(hunt(OnlineFaultFuzzTactic::new, watched, seed, 2_000_000), "agreement");
    }

    assertThat(planned).hasSize(10);
  }

  @Test
  void siegeOutlastsWhoeverWaitsEverLonger() {
    breaks(hunt(LongOutageFuzzTactic::new, runs(Flaw.DOUBLES_FOR_EVER), 1, 10_000), "learns");
    assertThat(hunt(LongOutageFuzzTactic::new, runs(Flaw.NONE), 1, 100_000).outcome())
        .isInstanceOf(RunOutcome.Passed.class);
  }

  @Test
  void siegeLeavesAnHeirWhomTheOthersMustCatchUpWith() {
    breaks(hunt(LongOutageFuzzTactic::new, runs(Flaw.IGNORES_REFUSALS), 1, 100_000), "learns");
  }

  @Test
  void intricateFailureGivesWayToAPlainerOneOfItsKind() {
    Fuzzer.Runs runs = runs(Flaw.COUNTS_OLD_PROMISES);
    LongFunction<Fuzzer.Found> hunts =
        seed -> hunt(OnlineFaultFuzzTactic::new, runs, seed, 500_000);
    Shrinker shrinker =
        new Shrinker((setting, kept) -> runs.run(setting, new RunOptions(STEPS, kept)), STEPS);
    Shrunk first =
        LongStream.of(-2, -1, 0)
            .mapToObj(hunts)
            .map(it -> shrinker.shrink(ROLE, Fuzzer.FAMILY, it.last(), it.seed()).orElseThrow())
            .max(Comparator.comparingLong(SimplestFailureSearch::weight))
            .orElseThrow();

    Shrunk shown = SimplestFailureSearch.of(first, 1, hunts, shrinker);

    assertThat(SimplestFailureSearch.weight(shown)).isLessThan(SimplestFailureSearch.weight(first));
    assertThat(Shrinker.isSame(shown.result().outcome(), first.result().outcome())).isTrue();
  }

  private static void breaks(Fuzzer.Found found, String property) {
    assertThat(found.outcome())
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class, broken -> assertThat(broken.property()).isEqualTo(property));
  }

  private static Fuzzer.Runs runs(Flaw flaw) {
    return (setting, options) -> ENGINE.run(setting, () -> new FlawedPaxosNode(flaw), options);
  }

  private static Fuzzer.Found huntWithAll(Flaw flaw) {
    return new Fuzzer(ENGINE, ROLE, runs(flaw), PLAIN, STEPS).hunt(1, 10_000_000);
  }

  private static Fuzzer.Found hunt(
      BiFunction<FuzzSpecFactory, SeededRandom, FuzzTactic> maker,
      Fuzzer.Runs runs,
      long seed,
      int events) {
    FuzzSpecFactory arena = Fuzzable.arena(ENGINE, ROLE).orElseThrow();
    FuzzTactic tactic = maker.apply(arena, SeededRandom.stream(seed, RandomStreamName.of("test")));
    FuzzBudget budget = new FuzzBudget(ROLE, runs, PLAIN, STEPS, events);
    while (!budget.isOver()) {
      tactic.attempt(budget);
    }
    return budget.found();
  }
}
