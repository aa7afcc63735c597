package dev.faultline.learning.panel.race;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.content.cache.DiskCache;
import dev.faultline.content.model.Language;
import dev.faultline.engine.cache.admission.AccessTraceFamily;
import dev.faultline.engine.cache.api.AdmissionPolicy;
import dev.faultline.engine.cache.replay.NamedAccessTrace;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Strategy;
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

/// Compares learners' admission policies, and rejects strategies of other roles.
@Tag("integration")
class LearnerAdmissionPolicyTest {

  private static final InProcessStrategies STRATEGIES = new InProcessStrategies();

  /// Shared, so that the built-in policies are replayed once per trace.
  private static PolicyComparisonResultCache shared;

  @BeforeAll
  static void createCache(@TempDir Path noTraces) {
    shared =
        new PolicyComparisonResultCache(
            new DownloadedAccessTraces(noTraces),
            new LearnerCachePolicyRunner(STRATEGIES),
            DiskCache.NONE);
  }

  @Test
  void admitAllMatchesLruAndScoresZero() {
    CacheComparisonView view = compare("admission", AdmitAll::new, NamedAccessTrace.ZIPF);

    assertThat(view.policies())
        .filteredOn(result -> Set.of("yours", "lru").contains(result.id()))
        .extracting(CacheComparisonView.PolicyResult::misses)
        .satisfies(both -> assertThat(both.getFirst()).isEqualTo(both.get(1)));
    for (AccessTraceFamily family : AccessTraceFamily.values()) {
      PolicyScoreTableView.Row row = row(view, family);
      assertThat(List.of(row.mean(), row.worst())).containsOnly("0");
      assertThat(row.below()).as(row.title()).isEqualTo(family.floorPercent() > 0);
    }
  }

  @Test
  void admitNoneWinsLoopButLosesOnShiftingKeys() {
    CacheComparisonView view = compare("admission", AdmitNone::new, NamedAccessTrace.LOOP);

    PolicyScoreTableView.Row shifting = row(view, AccessTraceFamily.SHIFTING_HEAT);
    assertThat(view.policies())
        .filteredOn(result -> result.id().equals("yours"))
        .extracting(CacheComparisonView.PolicyResult::excessMisses)
        .containsExactly("+0.0 %");
    assertThat(shifting.below()).isTrue();
    assertThat(shifting.mean()).startsWith("−");
  }

  @Test
  void evictingAbsentKeyFailsEveryFamily() {
    CacheComparisonView view = compare("admission", EvictsAbsentKey::new, NamedAccessTrace.ZIPF);

    assertThat(view.learner().stopped()).isTrue();
    assertThat(rows(view)).extracting(PolicyScoreTableView.Row::mean).containsOnly("");
    assertThat(rows(view)).allSatisfy(row -> assertThat(row.others()).isNotEmpty());
  }

  @Test
  void failureInOneFamilyDoesNotAffectOthers() {
    CacheComparisonView view = compare("admission", FailsOnSmallCache::new, NamedAccessTrace.ZIPF);

    assertThat(rows(view).stream().filter(row -> row.mean().isEmpty()))
        .containsExactly(row(view, AccessTraceFamily.MANY_STRANGERS));
  }

  @Test
  void strategyOfAnotherRoleIsRefused() {
    assertThatThrownBy(() -> compare("edge", Object::new, NamedAccessTrace.ZIPF))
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
  void onlyCachePolicyRolesAreSupported(String engine, String role, boolean isSupported) {
    assertThat(PolicyComparisonResultCache.supports(engine, role)).isEqualTo(isSupported);
  }

  @Test
  void linkSelectsThePoliciesOfTheLesson() {
    UUID id = new UUID(0, 1);

    assertThat(PolicyComparisonResultCache.address(id, "admission", Language.EN))
        .contains("&policy=w-tinylfu");
    assertThat(PolicyComparisonResultCache.address(id, "lru", Language.EN))
        .isEqualTo("/en/race?trace=web12&size=11&guest=" + "0".repeat(31) + "1");
  }

  private CacheComparisonView compare(String role, Strategy strategy, NamedAccessTrace trace) {
    return shared.view(
        CacheComparisonSettings.initial(trace, Set.of()).with(STRATEGIES.add(role, strategy)),
        Language.EN);
  }

  private static PolicyScoreTableView.Row row(CacheComparisonView view, AccessTraceFamily family) {
    String title = SentenceRenderer.of("cache", Locale.ENGLISH).text("family." + family.id());
    return rows(view).stream().filter(row -> row.title().equals(title)).findFirst().orElseThrow();
  }

  private static List<PolicyScoreTableView.Row> rows(CacheComparisonView view) {
    return Objects.requireNonNull(view.learner().families()).rows();
  }

  private static class AdmitAll implements AdmissionPolicy {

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

  private static final class AdmitNone extends AdmitAll {

    @Override
    public long onMissWhenFull(long key) {
      return key;
    }
  }

  private static final class EvictsAbsentKey extends AdmitAll {

    @Override
    public long onMissWhenFull(long key) {
      return -1;
    }
  }

  private static final class FailsOnSmallCache extends AdmitAll {

    @Override
    public void onStart(int capacity) {
      if (capacity == AccessTraceFamily.MANY_STRANGERS.trace(1).capacity()) {
        throw new IllegalStateException("the capacity is too small");
      }
    }
  }
}
