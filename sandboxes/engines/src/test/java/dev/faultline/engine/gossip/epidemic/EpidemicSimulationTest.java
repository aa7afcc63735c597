package dev.faultline.engine.gossip.epidemic;

import static dev.faultline.engine.gossip.epidemic.EpidemicConfig.NODES;
import static dev.faultline.engine.gossip.epidemic.EpidemicConfig.ROUNDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs against the equation, and both against Demers et al. (Xerox PARC CSL-89-1).
class EpidemicSimulationTest {

  private static final int RUNS = EpidemicParameter.RUN.most();

  /// Tables 1 and 2. Residues may be off by a tenth, and by half a node for the rare ones.
  @ParameterizedTest
  @CsvSource({
    "RUMOUR, 1, 0.18, 1.7", "RUMOUR, 2, 0.037, 3.3", "RUMOUR, 3, 0.011, 4.5",
    "RUMOUR, 4, 0.0036, 5.6", "RUMOUR, 5, 0.0012, 6.7", "BLIND, 1, 0.96, 0.04",
    "BLIND, 2, 0.20, 1.6", "BLIND, 3, 0.060, 2.8", "BLIND, 4, 0.021, 3.9",
    "BLIND, 5, 0.008, 4.9"
  })
  void residueAndTrafficAreThoseOfThePaper(
      DisseminationMode way, int k, double residue, double traffic) {
    double lacking = 0;
    double calls = 0;
    for (EpidemicConfig setup :
        runs(EpidemicConfig.of(way, EpidemicUpdate.UPDATE).with(EpidemicParameter.K, k))) {
      EpidemicSimulation epidemic = new EpidemicSimulation(setup);
      while (!epidemic.hasDiedOut()) {
        epidemic.advance();
      }
      lacking += NODES - epidemic.holders();
      calls += epidemic.calls();
    }

    assertThat(lacking / RUNS / NODES).isCloseTo(residue, within(0.1 * residue + 0.0005));
    assertThat(calls / RUNS / NODES).isCloseTo(traffic, within(0.1));
  }

  /// Section 1.3: log2(n) + ln(n) + O(1).
  @Test
  void pushTakesAsLongAsThePaperSays() {
    double rounds =
        runs(EpidemicPreset.PUSH.setup()).stream()
            .mapToInt(setup -> holders(setup).indexOf(NODES))
            .average()
            .orElseThrow();

    assertThat(rounds).isCloseTo(Math.log(NODES) / Math.log(2) + Math.log(NODES), within(2.0));
  }

  @ParameterizedTest
  @CsvSource({"PUSH, 1, 0", "PULL, 0, 1", "PUSH_PULL, 1, 1"})
  void equationIsTheRecurrenceOfTheLesson(DisseminationMode way, int pushes, int pulls) {
    EpidemicEquation equation = new EpidemicEquation(EpidemicConfig.of(way, EpidemicUpdate.UPDATE));
    double lacking = 1 - 1.0 / NODES;

    for (int round = 1; round <= ROUNDS; round++) {
      equation.advance();
      lacking *= Math.exp(-pushes * (1 - lacking)) * Math.pow(lacking, pulls);

      assertThat(equation.holders()).isCloseTo(NODES * (1 - lacking), within(1e-6));
    }
  }

  /// The first calls put a run ahead or behind, so the middle one of fifty is held against the
  /// equation: it is never more than a round away, give or take a hundredth of the nodes.
  @ParameterizedTest
  @CsvSource({
    "PUSH, UPDATE, 1, 0, 0", "PULL, UPDATE, 1, 0, 0", "PUSH_PULL, UPDATE, 1, 0, 0",
    "PUSH, UPDATE, 3, 40, 0", "PULL, UPDATE, 3, 30, 20", "PUSH_PULL, UPDATE, 2, 50, 30",
    "RUMOUR, UPDATE, 1, 0, 0", "RUMOUR, UPDATE, 3, 20, 20", "BLIND, UPDATE, 3, 0, 0",
    "PUSH_PULL, CERTIFICATE, 1, 0, 0", "PUSH, REMOVAL, 1, 5, 10"
  })
  @Tag("integration")
  void middleRunFollowsTheEquation(
      DisseminationMode way, EpidemicUpdate news, int fanOut, int loss, int churn) {
    EpidemicConfig setup =
        EpidemicConfig.of(way, news)
            .with(EpidemicParameter.FAN_OUT, fanOut)
            .with(EpidemicParameter.LOSS, loss)
            .with(EpidemicParameter.CHURN, churn);
    List<List<Integer>> runs = runs(setup).stream().map(EpidemicSimulationTest::holders).toList();
    EpidemicEquation equation = new EpidemicEquation(setup);
    double before = equation.holders();
    equation.advance();

    for (int round = 1; round <= ROUNDS; round++) {
      int at = round;
      double middle = runs.stream().map(run -> run.get(at)).sorted().toList().get(RUNS / 2);
      double now = equation.holders();
      equation.advance();
      double least = Math.min(now, Math.min(before, equation.holders())) - 10;
      double most = Math.max(now, Math.max(before, equation.holders())) + 10;
      before = now;

      assertThat(middle).as("round %d", round).isBetween(least, most);
    }
  }

  @Test
  void churnKeepsItsShareAway() {
    EpidemicSimulation epidemic =
        new EpidemicSimulation(EpidemicPreset.PUSH.setup().with(EpidemicParameter.CHURN, 30));
    long away = 0;

    for (int round = 0; round < ROUNDS; round++) {
      epidemic.advance();
      away +=
          IntStream.range(0, NODES)
              .filter(it -> epidemic.look(it) == EpidemicNodeState.AWAY)
              .count();
    }

    assertThat((double) away / ROUNDS).isCloseTo(300, withinPercentage(5));
  }

  @Test
  void valueComesBackJustWhereCertificatesGoBeforeTheAbsenteeIsBack() {
    for (EpidemicConfig setup : runs(EpidemicPreset.EXPIRY.setup())) {
      assertThat(holders(setup.with(EpidemicParameter.KEEP, 20)).getLast()).isEqualTo(NODES);
      assertThat(holders(setup.with(EpidemicParameter.KEEP, 21)).getLast()).isZero();
    }
  }

  private static List<EpidemicConfig> runs(EpidemicConfig setup) {
    return IntStream.rangeClosed(1, RUNS)
        .mapToObj(run -> setup.with(EpidemicParameter.RUN, run))
        .toList();
  }

  private static List<Integer> holders(EpidemicConfig setup) {
    EpidemicSimulation epidemic = new EpidemicSimulation(setup);
    Integer[] holders = new Integer[ROUNDS + 1];
    for (int round = 0; round <= ROUNDS; round++) {
      holders[round] = epidemic.holders();
      epidemic.advance();
    }
    return List.of(holders);
  }
}
