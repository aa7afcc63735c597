package dev.faultline.engine.commit.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.api.Payload;
import dev.faultline.engine.commit.api.Db;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.DiscardingDisk;
import dev.faultline.sim.metering.Meter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShopDatabaseTest {

  private final ShopDatabase database = new ShopDatabase();
  private final Db db = database.on(new DiscardingDisk(this::synced));
  private int syncs;

  record Row(int value) implements Payload {}

  @BeforeEach
  void unlimitedBudget() {
    Meter.begin(Long.MAX_VALUE);
  }

  @Test
  void behavesLikeAMapWithRollback() {
    Random random = new Random(24);
    TreeMap<String, Payload> durable = new TreeMap<>();
    TreeMap<String, Payload> seen = new TreeMap<>();
    for (int step = 0; step < 5_000; step++) {
      String key = "k" + random.nextInt(14);
      switch (random.nextInt(8)) {
        case 0 -> {
          db.commit();
          durable = new TreeMap<>(seen);
        }
        case 1 -> {
          Runnable undo = random.nextBoolean() ? db::rollBack : database::rollBack;
          undo.run();
          seen = new TreeMap<>(durable);
        }
        case 2, 3 -> {
          db.delete(key);
          seen.remove(key);
        }
        default -> {
          db.put(key, new Row(step));
          seen.put(key, new Row(step));
        }
      }
      assertThat(db.get(key)).isEqualTo(Optional.ofNullable(seen.get(key)));
      assertThat(db.keys("k1")).containsExactlyElementsOf(seen.subMap("k1", "k2").keySet());
    }
  }

  @Test
  void effectsHappenInOrderAtTheCommitOrNever() {
    List<String> effects = new ArrayList<>();
    database.atCommit(() -> effects.add("lost"));
    database.rollBack();
    db.commit();
    database.atCommit(() -> effects.add("first"));
    database.atCommit(() -> effects.add("second"));
    assertThat(effects).isEmpty();

    db.commit();
    db.commit();

    assertThat(effects).containsExactly("first", "second");
    assertThat(syncs).isOne();
  }

  @Test
  void fullDatabaseRejectsOnlyNewRows() {
    for (int row = 0; row < ShopDatabase.MAX_ROWS; row++) {
      db.put("k" + row, new Row(row));
    }

    assertThatThrownBy(() -> db.put("more", new Row(0))).isInstanceOf(ApiMisuseException.class);
    db.put("k0", new Row(-1));
    assertThat(db.get("k0")).contains(new Row(-1));
    assertThat(db.get("more")).isEmpty();
  }

  private void synced() {
    syncs++;
    database.synced();
  }
}
