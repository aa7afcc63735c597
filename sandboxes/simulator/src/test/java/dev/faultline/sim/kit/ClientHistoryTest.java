package dev.faultline.sim.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.View;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientHistoryTest {

  private final ClientHistory calls = new ClientHistory();

  @Test
  void linearizableHistoryHasNoTimeline() {
    calls.writes("c0", "x", "1", 0);
    calls.read("c1", "x", "", 1, 2);
    calls.read("c1", "x", "1", 3, 4);

    assertThat(calls.notLinearizable(_ -> true)).isEmpty();
  }

  @Test
  void staleReadIsShownWithConflictingCalls() {
    write("0", 0);
    write("1", 2);
    calls.read("c3", "x", "1", 4, 5);
    calls.writes("c0", "x", "2", 6);
    calls.read("c1", "x", "2", 7, 8);
    calls.read("c1", "y", "", 9, 10);
    calls.read("c2", "x", "1", 11, 12);
    calls.confirmed("x", "2", 13);

    View.History history = calls.notLinearizable(_ -> true).orElseThrow();

    assertThat(history.row()).isEqualTo(12);
    assertThat(describe(history))
        .containsExactly(
            "c0 call.write [x, 0] 0..1 BESIDE",
            "c0 call.write [x, 1] 2..3 CORE",
            "c3 call.read [x, 1] 4..5 BESIDE",
            "c0 call.write [x, 2] 6..-1 CORE",
            "c1 call.read [x, 2] 7..8 CORE",
            "c2 call.read [x, 1] 11..12 LAST");
  }

  @Test
  void longHistoryIsMinimizedAndOmittedCallsAreCounted() {
    for (int i = 0; i < 1_000; i++) {
      write("v" + i, 4 * i);
      calls.read("c1", "x", "v" + i, 4 * i + 2, 4 * i + 3);
    }
    calls.read("c2", "x", "v500", 4_000, 4_001);

    View.History history = calls.notLinearizable(_ -> true).orElseThrow();

    assertThat(history.bars()).filteredOn(bar -> bar.part() == View.Bar.Part.CORE).hasSize(2);
    assertThat(history.bars().size() + history.leftOut()).isEqualTo(2_001);
  }

  private void write(String value, int row) {
    calls.writes("c0", "x", value, row);
    calls.confirmed("x", value, row + 1);
  }

  private static List<String> describe(View.History history) {
    return history.bars().stream()
        .map(it ->
            "%s %s %s %d..%d %s"
                .formatted(
                    it.client(),
                    it.does().key(),
                    it.does().arguments(),
                    it.from(),
                    it.to(),
                    it.part()))
        .toList();
  }
}
