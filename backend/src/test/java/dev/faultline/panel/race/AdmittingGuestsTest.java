package dev.faultline.panel.race;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.content.Language;
import dev.faultline.engine.cache.admission.AccessTraceFamily;
import dev.faultline.engine.cache.api.AdmissionPolicy;
import dev.faultline.engine.cache.replay.NamedAccessTrace;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Strategy;
import dev.faultline.web.RequestRefusedException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Learners' policies that decide who gets in, and strategies that are no policies at all.
@Tag("slow")
class AdmittingGuestsTest {

  private static final OpenStrategies STRATEGIES = new OpenStrategies();

  /// Shared, so that the built-in policies are replayed once per trace.
  private static PolicyComparisonResultCache shared;

  @BeforeAll
  static void createCache(@TempDir Path noTraces) {
    shared =
        new PolicyComparisonResultCache(
            new DownloadedAccessTraces(noTraces), new LearnerCachePolicyRunner(STRATEGIES));
  }

  @Test
  void whoAdmitsEverybodyToAnLruRacesAsLruDoesAndClosesNoGap() {
    CacheComparisonView race = race("admission", Recency::new, NamedAccessTrace.ZIPF);

    assertThat(race.runners())
        .filteredOn(runner -> Set.of("yours", "lru").contains(runner.id()))
        .extracting(CacheComparisonView.Runner::misses)
        .satisfies(both -> assertThat(both.getFirst()).isEqualTo(both.get(1)));
    for (AccessTraceFamily family : AccessTraceFamily.values()) {
      PolicyScoreTableView.Row row = row(race, family);
      assertThat(List.of(row.mean(), row.worst())).containsOnly("0");
      assertThat(row.below()).as(row.title()).isEqualTo(family.floorPercent() > 0);
    }
  }

  @Test
  void whoAdmitsNobodyWinsALoopAndLosesWhenTheHeatShifts() {
    CacheComparisonView race = race("admission", ClosedDoor::new, NamedAccessTrace.LOOP);

    PolicyScoreTableView.Row shifting = row(race, AccessTraceFamily.SHIFTING_HEAT);
    assertThat(race.runners())
        .filteredOn(runner -> runner.id().equals("yours"))
        .extracting(CacheComparisonView.Runner::more)
        .containsExactly("+0.0 %");
    assertThat(shifting.below()).isTrue();
    assertThat(shifting.mean()).startsWith("−");
  }

  @Test
  void whoNamesAKeyThatIsNotThereGetsThroughNothing() {
    CacheComparisonView race = race("admission", NamesNobody::new, NamedAccessTrace.ZIPF);

    assertThat(race.stopped()).isTrue();
    assertThat(rows(race)).extracting(PolicyScoreTableView.Row::mean).containsOnly("");
    assertThat(rows(race)).allSatisfy(row -> assertThat(row.others()).isNotEmpty());
  }

  @Test
  void whoFailsOnOneFamilyHasFiguresOnTheNext() {
    CacheComparisonView race = race("admission", ShyOfLittleRoom::new, NamedAccessTrace.ZIPF);

    assertThat(rows(race).stream().filter(row -> row.mean().isEmpty()))
        .containsExactly(row(race, AccessTraceFamily.MANY_STRANGERS));
  }

  @Test
  void strategyOfAnotherRoleIsRefused() {
    assertThatThrownBy(() -> race("edge", Object::new, NamedAccessTrace.ZIPF))
        .isInstanceOf(RequestRefusedException.class)
        .hasMessage("race-role");
  }

  @ParameterizedTest
  @CsvSource({
    "cache, lru, true",
    "cache, lfu, true",
    "cache, admission, true",
    "cache, edge, false",
    "traffic, admission, false"
  })
  void roleDecidesWhoRaces(String engine, String role, boolean races) {
    assertThat(PolicyComparisonResultCache.takes(engine, role)).isEqualTo(races);
  }

  @Test
  void verdictLeadsToTheLinesOfItsLesson() {
    UUID id = new UUID(0, 1);

    assertThat(PolicyComparisonResultCache.address(id, "admission", Language.EN))
        .contains("&policy=w-tinylfu");
    assertThat(PolicyComparisonResultCache.address(id, "lru", Language.EN))
        .isEqualTo("/en/race?trace=web12&size=11&guest=" + "0".repeat(31) + "1");
  }

  private CacheComparisonView race(String role, Strategy strategy, NamedAccessTrace trace) {
    return shared.view(
        CacheComparisonSettings.opening(trace, Set.of()).with(STRATEGIES.add(role, strategy)),
        Language.EN);
  }

  private static PolicyScoreTableView.Row row(CacheComparisonView race, AccessTraceFamily family) {
    String title = SentenceRenderer.of("cache", Locale.ENGLISH).text("family." + family.id());
    return rows(race).stream().filter(row -> row.title().equals(title)).findFirst().orElseThrow();
  }

  private static List<PolicyScoreTableView.Row> rows(CacheComparisonView race) {
    return Objects.requireNonNull(race.families()).rows();
  }

  private static class Recency implements AdmissionPolicy {

    private final LinkedHashSet<Long> keys = new LinkedHashSet<>();

    @Override
    public void onHit(long key) {
      keys.addLast(key);
    }

    @Override
    public void onMissWithRoom(long key) {
      keys.add(key);
    }

    @Override
    public long onMissWhenFull(long key) {
      keys.add(key);
      return keys.removeFirst();
    }
  }

  private static final class ClosedDoor extends Recency {

    @Override
    public long onMissWhenFull(long key) {
      return key;
    }
  }

  private static final class NamesNobody extends Recency {

    @Override
    public long onMissWhenFull(long key) {
      return -1;
    }
  }

  private static final class ShyOfLittleRoom extends Recency {

    @Override
    public void onStart(int capacity) {
      if (capacity == AccessTraceFamily.MANY_STRANGERS.trace(1).capacity()) {
        throw new IllegalStateException("too little room");
      }
    }
  }
}
