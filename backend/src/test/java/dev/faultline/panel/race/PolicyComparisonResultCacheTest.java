package dev.faultline.panel.race;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.content.Language;
import dev.faultline.content.LessonBlock;
import dev.faultline.engine.cache.policy.BuiltInCachePolicy;
import dev.faultline.engine.cache.replay.NamedAccessTrace;
import dev.faultline.web.RequestRefusedException;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.UriComponentsBuilder;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

@Tag("slow")
class PolicyComparisonResultCacheTest {

  private static final OpenStrategies STRATEGIES = new OpenStrategies();

  /// Shared, so that the built-in policies are replayed once per trace.
  private static PolicyComparisonResultCache shared;

  @TempDir private Path folder;

  @BeforeAll
  static void createCache(@TempDir Path noTraces) {
    shared = races(noTraces);
  }

  @Test
  void optimumComesFirstAndALoopBeatsWhatKeepsTheNewest() {
    CacheComparisonView race =
        shared.view(
            new CacheComparisonSettings(
                NamedAccessTrace.LOOP, 17, Set.of(BuiltInCachePolicy.LRU), ""),
            Language.EN);

    assertThat(race.runners().getFirst().id()).isEqualTo("optimum");
    assertThat(race.runners())
        .filteredOn(runner -> runner.id().equals("lru"))
        .extracting(CacheComparisonView.Runner::ratio)
        .containsExactly("0.0 %");
    assertThat(race.bySize().lines())
        .extracting(CacheComparisonView.Line::id)
        .containsExactly("lru");
    assertThat(race.rows()).hasSize(race.greatest() + 1);
  }

  @Test
  void recordedTraceTakesItsPlaceAsSoonAsItIsThere() throws IOException {
    PolicyComparisonResultCache races = races(folder);
    CacheComparisonView before = races.opened(place(NamedAccessTrace.WEB12), Language.ZH);

    record("web12", 5_000, i -> i % 50);
    CacheComparisonView after = races.opened(place(NamedAccessTrace.WEB12), Language.ZH);

    assertThat(before.whole()).isFalse();
    assertThat(before.runners()).isNotEmpty();
    assertThat(after.whole()).isTrue();
    assertThat(after.length()).isEqualTo("5,000");
    assertThat(after.distinct()).isEqualTo("50");
  }

  @Test
  void learnersPolicyRacesAmongTheOthers() {
    CacheComparisonSettings choice =
        new CacheComparisonSettings(
            NamedAccessTrace.LOOP,
            15,
            Set.of(BuiltInCachePolicy.LRU),
            STRATEGIES.add("lru", Newest::new));

    CacheComparisonView race = shared.view(choice, Language.EN);

    assertThat(race.stopped()).isFalse();
    assertThat(race.families()).isNull();
    assertThat(race.bySize().lines())
        .extracting(CacheComparisonView.Line::id)
        .containsExactly("lru", "yours");
    assertThat(race.runners().subList(0, 2))
        .as("in a loop nothing is better than to evict the newest")
        .extracting(CacheComparisonView.Runner::id)
        .containsExactly("optimum", "yours");
  }

  @Test
  void raceThatNamesNoPolicyDrawsThoseWithoutASketchAndListsAll() {
    CacheComparisonView race = shared.opened(place(NamedAccessTrace.LOOP), Language.EN);

    assertThat(race.bySize().lines())
        .extracting(CacheComparisonView.Line::id)
        .containsExactly("optimum", "s3-fifo", "sieve", "arc", "lru", "lfu", "fifo");
    assertThat(race.runners())
        .filteredOn(runner -> !runner.shown())
        .extracting(CacheComparisonView.Runner::id)
        .containsExactlyInAnyOrder("tinylfu", "w-tinylfu");
    assertThat(race.url()).isEqualTo("/en/race?trace=loop&size=11");
  }

  @Test
  void lessonChoosesWhoseLinesAreDrawnAtFirst() {
    CacheComparisonView race =
        shared.opened(
            place(NamedAccessTrace.LOOP, BuiltInCachePolicy.W_TINYLFU, BuiltInCachePolicy.LRU),
            Language.EN);

    assertThat(race.bySize().lines())
        .extracting(CacheComparisonView.Line::id)
        .containsExactly("lru", "w-tinylfu");
    assertThat(race.url()).endsWith("&policy=lru&policy=w-tinylfu");
  }

  @Test
  void addressOfAllPoliciesNamesThem() {
    CacheComparisonSettings choice =
        CacheComparisonSettings.opening(NamedAccessTrace.SCAN, Set.of(BuiltInCachePolicy.values()));

    assertThat(choice.address(Language.EN)).contains("&policy=optimum", "&policy=tinylfu");
  }

  @Test
  void longTraceIsCut() throws IOException {
    record("orm-busy", DownloadedAccessTraces.LONGEST + 7, i -> i % 3);

    assertThat(races(folder).opened(place(NamedAccessTrace.ORM_BUSY), Language.EN).length())
        .isEqualTo("100,000");
  }

  @Test
  void addressLeadsBackToTheSameRace() {
    CacheComparisonSettings choice =
        new CacheComparisonSettings(
            NamedAccessTrace.ORM_NIGHT,
            4,
            Set.of(BuiltInCachePolicy.S3_FIFO, BuiltInCachePolicy.LFU),
            "0".repeat(32));

    String address = choice.address(Language.EN);

    assertThat(address).startsWith("/en/race?trace=orm-night&size=4&policy=");
    assertThat(
            CacheComparisonSettings.of(
                UriComponentsBuilder.fromUriString(address).build().getQueryParams()))
        .isEqualTo(choice);
  }

  @ParameterizedTest
  @CsvSource({
    "trace, ../../etc/passwd, race-trace",
    "size, 20, race-size",
    "size, -1, race-size",
    "size, 99999999999, race-size",
    "policy, <script>, race-policy",
    "guest, 1 or 1=1, race-guest"
  })
  void whatCannotBeChosenIsRefused(String field, String value, String why) {
    MultiValueMap<String, String> query = new LinkedMultiValueMap<>();
    query.put(field, List.of(value));

    assertThatThrownBy(() -> CacheComparisonSettings.of(query))
        .isInstanceOf(RequestRefusedException.class)
        .hasMessage(why);
  }

  private static LessonBlock.RacePlace place(NamedAccessTrace trace, BuiltInCachePolicy... shown) {
    return new LessonBlock.RacePlace(trace, Set.of(shown));
  }

  private static PolicyComparisonResultCache races(Path folder) {
    return new PolicyComparisonResultCache(
        new DownloadedAccessTraces(folder), new LearnerCachePolicyRunner(STRATEGIES));
  }

  private void record(String name, int length, IntUnaryOperator key) throws IOException {
    try (DataOutputStream numbers =
        new DataOutputStream(
            new XZOutputStream(
                Files.newOutputStream(folder.resolve(name + ".trace.xz")), new LZMA2Options(1)))) {
      for (int i = 0; i < length; i++) {
        numbers.writeInt(key.applyAsInt(i));
      }
    }
  }
}
