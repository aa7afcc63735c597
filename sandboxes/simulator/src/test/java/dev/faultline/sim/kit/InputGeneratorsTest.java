package dev.faultline.sim.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.ValueDictionary;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InputGeneratorsTest {
  private static final String URL = "https://id.example";

  private final SeededRandom random = SeededRandom.stream(1, RandomStreamName.of("test"));

  @Test
  void eachCarelessComparisonAcceptsSomeNearMiss() {
    assertThat(NearMisses.of(URL))
        .doesNotContain(URL)
        .doesNotHaveDuplicates()
        .contains("", "null", "http://id.example", "https://x.id.example", "https://id.exampl")
        .anyMatch(it -> it.startsWith(URL))
        .anyMatch(it -> it.endsWith(URL))
        .anyMatch(URL::equalsIgnoreCase)
        .anyMatch(it -> it.strip().equals(URL))
        .anyMatch(it -> it.matches(URL))
        .anyMatch(it -> it.hashCode() == URL.hashCode());
  }

  @Test
  void textWithoutAllowedNearMissesIsReturnedItself() {
    assertThat(NearMisses.pick(random, "", _ -> false)).isEmpty();
  }

  @Test
  void nearMissesIncludeTheAllowedConstantsOfTheStrategy() {
    var dictionary = new ValueDictionary(List.of(), List.of("admin", "a b", "bob"));

    assertThat(
            Stream.generate(
                    () -> NearMisses.pick(random, "bob", dictionary, it -> !it.contains(" ")))
                .limit(200))
        .contains("admin", "adminbob", "bobadmin", "bo")
        .doesNotContain("bob", "a b");
  }

  @Test
  void dictionaryHasNoStringThatCouldActAsMarkupOrAMessageKey() {
    List<String> constants = List.of("s:", "@key", "<b>", "{0}", "a\nb", "a\\n", "\"", "", "null");

    assertThat(new ValueDictionary(List.of(), constants).strings()).containsExactly("null", "s:");
  }

  @Test
  void edgeNumbersStayInTheirRange() {
    assertThat(EdgeNumbers.within(0, 200)).containsExactly(0L, 1L, 2L, 127L, 128L, 129L, 200L);
    assertThat(EdgeNumbers.within(Long.MIN_VALUE, Long.MAX_VALUE))
        .contains(-129L, 1L << 31, (long) Integer.MIN_VALUE, (1L << 53) + 1, Long.MAX_VALUE);
  }

  @Test
  void burstsLieOnBothSidesOfTheLimitAndWithinOneWindow() {
    for (TimeLimit limit : List.of(new TimeLimit(900, 3), new TimeLimit(3, 1))) {
      for (int i = 0; i < 200; i++) {
        List<Long> times = limit.bursts(random, 3);

        assertThat(times).hasSize(6).isSorted().startsWith(0L);
        assertThat(times.get(2)).isLessThanOrEqualTo(limit.length() - limit.margin());
        assertThat(times.get(3)).isGreaterThanOrEqualTo(limit.length() + limit.margin());
        assertThat(times.getLast() - times.get(1)).isLessThan(limit.length());
      }
    }
  }

  @Test
  void repeatsOutlastTheLimitWithoutAGapThatReachesIt() {
    List<Long> times = new TimeLimit(900, 3).repeats(random, 50);

    for (int i = 1; i < 50; i++) {
      assertThat(times.get(i) - times.get(i - 1)).isBetween(450L, 897L);
    }
  }

  @Test
  void marginMustLeaveRoomBeforeTheLimit() {
    assertThatIllegalArgumentException().isThrownBy(() -> new TimeLimit(10, 5));
  }

  @Test
  void lifecycleUsesEachItemAfterItsRemovalAndPassesThroughTheEmptySet() {
    Set<String> present = new TreeSet<>();
    List<String> uses = new ArrayList<>();

    new Lifecycle<String>(
            it -> assertThat(present.add(it)).isTrue(),
            it -> uses.add(it + " " + present.contains(it) + " " + present.size()),
            it -> assertThat(present.remove(it)).isTrue())
        .run(random, List.of("a", "b", "c"));

    assertThat(String.join(",", uses))
        .containsPattern("c true 3,. false 2,. true 2,. false 1,. true 1,. false 0,.*true 1");
  }
}
