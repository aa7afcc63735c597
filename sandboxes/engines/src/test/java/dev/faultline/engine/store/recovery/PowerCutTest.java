package dev.faultline.engine.store.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.PowerCutMode;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.manual.ManualActionText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Manual power cuts and disk faults. A pager's second commit writes its pages in events 12 and 13
/// and its root in 15, and syncs in 14 and 16.
class PowerCutTest {

  private static final Engine ENGINE = Engines.named("store");

  @ParameterizedTest
  @CsvSource({
    "13, all, 5",
    "15, none, 5",
    "15, torn, 5",
    "15, all, 6",
    "16, none, 6",
    "16, torn, 6"
  })
  void commitTakesEffectWhenRootIsIntact(int event, String mode, int read) {
    RunResult run = run("two-roots", event + " power-cut.0 " + mode, (event + 1) + " restart.0");

    assertThat(run.skippedActions()).isEmpty();
    assertThat(events(run).getLast().content()).isEqualTo("reads p0=" + read + " p1=" + read);
  }

  @ParameterizedTest
  @CsvSource({"none, ''", "all, 0 1", "last, 1", "torn, 0 1 torn"})
  void powerCutModeSelectsSurvivingWrites(String mode, String survivors) {
    assertThat(events(run("two-roots", "13 power-cut.0 " + mode)).getLast().content())
        .isEqualTo(survivors);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "transfer",
        "stolen",
        "checkpoint",
        "two-roots",
        "torn-root",
        "doublewrite",
        "page-reads",
        "block-reads"
      })
  void referenceSurvivesAnyTwoPowerCuts(String name) {
    assertThat(cutEverywhere(ENGINE.preset(name).orElseThrow(), List.of(), 2)).isGreaterThan(20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"11 power-cut.0 all", "12 power-cut.7 all", "999 power-cut.0 all"})
  void powerCutAtInvalidEventIsIgnored(String action) {
    RunResult run = run("two-roots", action);

    assertThat(run.skippedActions()).containsExactly(0);
    assertThat(run.digest()).isEqualTo(run("two-roots").digest());
  }

  @Test
  void onlyCorruptingNewerRootLosesACommit() {
    RunResult older = run("rotten-root", "18 ask.0 rot b1", "19 crash.0", "20 restart.0");
    RunResult newer = run("rotten-root", "18 ask.0 rot b0", "19 crash.0", "20 restart.0");

    assertThat(events(older).getLast().content()).isEqualTo("reads p0=6 p1=6");
    assertThat(events(newer).getLast().content()).isEqualTo("reads p0=5 p1=5");
    assertThat(newer.outcome()).isInstanceOf(RunOutcome.Broken.class);
  }

  @Test
  void tornPageIsUnrecoverableAfterLogTruncation() {
    RunResult first = run("torn-page", "11 power-cut.0 torn", "12 restart.0");
    RunResult second = run("torn-page", "24 power-cut.0 torn", "25 restart.0");

    assertThat(events(first)).anyMatch(TraceEvent::tears);
    assertThat(first.outcome()).isInstanceOf(RunOutcome.Passed.class);
    assertThat(second.outcome()).isInstanceOf(RunOutcome.Broken.class);
  }

  @Test
  void gradedRunOffersNoBitRot() {
    assertThat(ENGINE.manualRequests("pager", ENGINE.plan("pager", "torn", 1)).requests())
        .containsExactly("p0=8", "p1=9", "p0=8 p1=9");
  }

  /// Returns how many runs were made.
  private static int cutEverywhere(Preset preset, List<ManualAction> actions, int cuts) {
    RunResult run = run(preset, actions);
    assertThat(run.outcome()).as("%s", actions).isInstanceOf(RunOutcome.Passed.class);
    assertThat(run.skippedActions()).as("%s", actions).isEmpty();
    int runs = 1;
    int from = actions.isEmpty() ? 0 : actions.getLast().atEvent();
    for (int at = from; cuts > 0 && at < events(run).size(); at++) {
      if (events(run).get(at).usesDisk()) {
        for (PowerCutMode mode : ENGINE.powerCuts(preset.role(), preset.plan())) {
          List<ManualAction> more = new ArrayList<>(actions);
          more.add(new ManualAction.PowerCut(at, 0, mode));
          more.add(new ManualAction.Restart(at + 1, 0));
          runs += cutEverywhere(preset, more, cuts - 1);
        }
      }
    }
    return runs;
  }

  private static RunResult run(String preset, String... actions) {
    return run(
        ENGINE.preset(preset).orElseThrow(),
        Stream.of(actions).map(ManualActionText::read).toList());
  }

  private static RunResult run(Preset preset, List<ManualAction> actions) {
    return ENGINE.run(
        preset.toRunSpec(actions), ENGINE.plain(preset.role()), new RunOptions(1_000_000, true));
  }

  private static List<TraceEvent> events(RunResult run) {
    return Objects.requireNonNull(run.trace()).events();
  }
}
