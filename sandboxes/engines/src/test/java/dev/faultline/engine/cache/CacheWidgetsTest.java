package dev.faultline.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.PresetWidgets;
import org.junit.jupiter.api.Test;

/// The state that the panels of the cache roles draw.
class CacheWidgetsTest {

  @Test
  void scanEvictsTheHotKeysOnlyFromLru() {
    assertThat(PresetWidgets.of("cache", "lru-scan").last("Evicted"))
        .endsWith("key 2 INVALID; key 1 INVALID");
    assertThat(PresetWidgets.of("cache", "lfu-scan").last("Request counts"))
        .isEqualTo("key 2 = 3; key 1 = 3; key 9 = 1");
  }

  @Test
  void hitSavesAKeyFromEviction() {
    PresetWidgets run = PresetWidgets.continued("cache", "lru", "ask.0 get 1", "ask.0 get 4");

    assertThat(run.last("Evicted")).isEqualTo("key 2 INVALID");
  }

  @Test
  void promotionDemotesTheOldestProtectedKey() {
    String six = "ask.0 get 6";
    String seven = "ask.0 get 7";

    PresetWidgets run =
        PresetWidgets.continued("cache", "admission-door", six, seven, six, seven, six);

    assertThat(run.last("Protected")).isEqualTo("key 6 HIGHLIGHTED; key 3; key 2");
    assertThat(run.last("Probation")).isEqualTo("key 1");
  }

  @Test
  void rareCandidateLosesToTheVictim() {
    assertThat(PresetWidgets.of("cache", "admission-scan").versions("Latest comparison"))
        .contains(
            "key 7 (candidate, frequency 1, evicted); ≤; key 2 (victim, frequency 2, kept) HIGHLIGHTED");
  }

  @Test
  void edgeHasOneCopyPerVariantAndNoPrivateOrPurgedOne() {
    assertThat(PresetWidgets.of("cache", "edge-languages").last("Cached copies"))
        .isEqualTo("/hello v1 en until 60 s; /hello v1 zh until 60 s");
    assertThat(PresetWidgets.of("cache", "edge-account").versions("Cached copies"))
        .containsExactly("");
    assertThat(PresetWidgets.of("cache", "edge-overtaken").versions("Cached copies"))
        .containsExactly("", "/news v2 until 60 s");
  }

  @Test
  void validationRestartsTheTtl() {
    assertThat(PresetWidgets.of("cache", "edge-price").versions("Cached copies"))
        .containsExactly("", "/price v1 until 2 s", "/price v1 until 5 s");
  }

  @Test
  void entryIsStaleBetweenTheCommitAndTheDelete() {
    PresetWidgets run = PresetWidgets.of("cache", "aside-calm");

    assertThat(run.versions("Entries"))
        .containsExactly(
            "", "x = ? (lease #1) TENTATIVE", "x = 10 (v1)", "x = 10 (v1, stale) FAILED", "");
    assertThat(run.last("Rows")).isEqualTo("x = 20 (v2)");
  }
}
