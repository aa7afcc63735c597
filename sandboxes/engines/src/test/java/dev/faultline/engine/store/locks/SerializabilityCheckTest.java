package dev.faultline.engine.store.locks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.isolation.IsolationLevel;
import dev.faultline.check.isolation.IsolationReport;
import dev.faultline.engine.store.transactions.Ask;
import dev.faultline.engine.store.transactions.TableRows;
import dev.faultline.sim.Operation;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeedCounts;
import dev.faultline.sim.SeededRandom;
import org.junit.jupiter.api.Test;

class SerializabilityCheckTest {

  private static final RandomStreamName STREAM = RandomStreamName.of("test");

  /// Nobody locks anything here, so about half of it goes wrong.
  @Test
  void whatIsPlainIsSerializableToTheJudge() {
    int plain = 0;
    int seeds = SeedCounts.of(400, 2_000);
    for (int seed = 0; seed < seeds; seed++) {
      SeededRandom random = SeededRandom.stream(seed, STREAM);
      LockWorkload clients = new LockWorkload(random, 4, 3, LockWorkload.Habit.SEARCHING);
      TableRows rows = new TableRows(2);
      for (int step = 5 + random.index(12); step > 0; step--) {
        Ask ask = Ask.of(clients.next(step));
        if (random.index(12) == 0) {
          rows.abort(ask.transaction());
        } else if (!isOver(rows, ask.transaction())) {
          rows.execute(ask);
        }
      }
      SerializabilityCheck order = new SerializabilityCheck(rows);

      boolean isAllowed =
          IsolationReport.of(order.told().history()).allows(IsolationLevel.SERIALIZABLE);

      if (order.isPlain()) {
        plain++;
        assertThat(isAllowed).as("seed %d: %s", seed, rows.deeds()).isTrue();
      }
    }
    assertThat(plain).isBetween(seeds / 4, seeds * 19 / 20);
  }

  private static boolean isOver(TableRows rows, int transaction) {
    return rows.deeds().stream()
        .anyMatch(deed -> deed.isEnd() && deed.ask().transaction() == transaction);
  }

  @Test
  void lostUpdateHasNoOrder() {
    TableRows rows = new TableRows(1);
    for (String what :
        new String[] {
          "T1 read 0", "T2 read 0", "T1 write 0", "T1 commit", "T2 write 0", "T2 commit"
        }) {
      rows.execute(Ask.of(new Operation(0, 0, what)));
    }

    SerializabilityCheck order = new SerializabilityCheck(rows);

    assertThat(order.isPlain()).isFalse();
    assertThat(IsolationReport.of(order.told().history()).allows(IsolationLevel.SERIALIZABLE))
        .isFalse();
  }
}
