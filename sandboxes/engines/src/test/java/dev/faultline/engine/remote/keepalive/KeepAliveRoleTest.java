package dev.faultline.engine.remote.keepalive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.engine.WidgetHistory;
import dev.faultline.engine.remote.RemoteRuns;
import dev.faultline.engine.remote.api.KeepAlivePolicy;
import dev.faultline.engine.remote.api.WarmWindow;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeepAliveRoleTest {

  @ParameterizedTest
  @CsvSource({
    "faas-irregular, 59, faas-burst-warm",
    "faas-irregular, 9223372036854775807, faas-idle-memory",
    "faas-timer, 60, faas-cold-starts"
  })
  void fixedKeepAliveViolatesARule(String family, long seconds, String property) {
    KeepAlivePolicy fixed = _ -> List.of(new WarmWindow(0, seconds));

    assertThat(RemoteRuns.violations(KeepAliveRole.ID, family, () -> fixed))
        .containsExactly(property);
  }

  @Test
  void oneMinuteSufficesForIrregularBursts() {
    KeepAlivePolicy minute = _ -> List.of(new WarmWindow(0, 60));

    assertThat(RemoteRuns.violations(KeepAliveRole.ID, "faas-irregular", () -> minute)).isEmpty();
  }

  @Test
  void overlappingWindowsCountOnce() {
    WarmSchedule schedule =
        WarmSchedule.of(
            List.of(new WarmWindow(100, 200), new WarmWindow(0, 60), new WarmWindow(120, 150)));

    assertThat(schedule.text()).isEqualTo("[0–60, 100–200]");
    assertThat(schedule.idleSecondsUntil(130)).isEqualTo(90);
    assertThat(Stream.of(60, 61, 99, 100).map(seconds -> schedule.isWarmAt(seconds)))
        .containsExactly(true, false, false, true);
  }

  @Test
  void invalidResultsAreMisuse() {
    WarmWindow valid = new WarmWindow(0, 1);

    assertMisuse(null, "misuse.faas.null");
    assertMisuse(Arrays.asList(valid, null), "misuse.faas.null");
    assertMisuse(List.of(new WarmWindow(-1, 5)), "misuse.faas.window");
    assertMisuse(List.of(new WarmWindow(6, 5)), "misuse.faas.window");
    assertMisuse(Stream.generate(() -> valid).limit(101).toList(), "misuse.faas.too-many");
  }

  /// The numbers that the lesson gives for its panel.
  @ParameterizedTest
  @CsvSource({
    "faas-orders, 0 ask.1 fix-keep-alive 15, 8/8, 2 min",
    "faas-orders, '', 4/8, 6 min",
    "faas-orders, 0 ask.1 fix-keep-alive 600, 2/8, 34 min",
    "faas-orders, 0 ask.1 fix-keep-alive 3600, 1/8, 99 min",
    "faas-job, '', 5/5, 50 min",
    "faas-job, 0 ask.1 fix-keep-alive 3600, 1/5, 120 min",
    "faas-prewarmed-job, '', 2/5, 14 min"
  })
  void coldStartsTradeAgainstIdleTime(String preset, String actions, String cold, String idle) {
    View view = RemoteRuns.view(preset, actions);

    assertThat(RemoteRuns.lastCell(view, "function", "cold")).isEqualTo(cold);
    assertThat(RemoteRuns.lastCell(view, "function", "idle")).isEqualTo(idle);
  }

  @Test
  void panelComparesEveryFixedKeepAlive() {
    View view = RemoteRuns.view("faas-orders", "");

    assertThat(
            new WidgetHistory("remote", KeepAliveRole.ID)
                .of(view, "What each keep-alive would cost so far"))
        .endsWith("15 s|8|2 min; 1 min HIGHLIGHTED|4|6 min; 10 min|2|25 min; 60 min|1|40 min");
  }

  @Test
  void tracesReachTheEndsOfTheStatedRangesAndStayWithinThem() {
    List<Long> gaps = new ArrayList<>();
    for (SyntheticInvocationTrace.Shape shape : SyntheticInvocationTrace.Shape.values()) {
      for (int seed = 0; seed < 50; seed++) {
        var trace = SyntheticInvocationTrace.of(new FunctionCommand.SyntheticTrace(shape, seed));
        assertThat(trace.bursts()).isBetween(30, 50);
        trace.gapSeconds().stream().skip(1).forEach(gaps::add);
      }
    }

    assertThat(gaps)
        .contains(0L, 60L, 855L, 11_340L)
        .allMatch(gap -> gap <= 60 || (14 * 60 <= gap && gap <= 190 * 60));
  }

  @Test
  void onlyTheDatabaseKeepsTheOrders() {
    View view = RemoteRuns.view("faas-orders", "");

    assertThat(view.cells().stream().filter(it -> it.name().equals("cell.orders")))
        .filteredOn(it -> it.lane() == KeepAliveRole.FUNCTION)
        .extracting(View.Cell::value)
        .contains("3")
        .doesNotContain("4")
        .endsWith("0");
    assertThat(RemoteRuns.lastCell(view, "database", "orders")).isEqualTo("8");
  }

  private static void assertMisuse(@Nullable List<WarmWindow> returned, String key) {
    assertThatThrownBy(() -> WarmSchedule.of(returned))
        .isInstanceOfSatisfying(
            ApiMisuseException.class, it -> assertThat(it.says("", "").key()).isEqualTo(key));
  }
}
