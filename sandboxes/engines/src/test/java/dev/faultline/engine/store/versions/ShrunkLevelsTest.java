package dev.faultline.engine.store.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.store.api.Level;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.trial.Trial;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Neither the fuzzer nor the shrinker hands a strategy a mixture of levels that its API rules out.
class ShrunkLevelsTest {

  private boolean sawMixedLevels;

  /// Runs serializable transactions at snapshot isolation, and so allows write skew.
  private final class SnapshotOnly extends DelegatingVersioning {

    private final Set<Level> levels = EnumSet.noneOf(Level.class);

    @Override
    public void onBegin(int transaction, Level level) {
      levels.add(level);
      sawMixedLevels |= levels.contains(Level.SERIALIZABLE) && levels.size() > 1;
      super.onBegin(transaction, level == Level.SERIALIZABLE ? Level.SNAPSHOT : level);
    }
  }

  @Test
  void writeSkewIsFoundAndShrunkWithoutMixingLevels() {
    Trial trial = new Trial("store", new Scenario("versions", "storm", 1), 50_000_000);

    assertThat(trial.failure(SnapshotOnly::new, Locale.ENGLISH)).isPresent();
    assertThat(sawMixedLevels).isFalse();
  }
}
