package dev.faultline.sim.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.NodeId;
import dev.faultline.sim.Abbreviations;
import dev.faultline.sim.TraceValue;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PayloadFormatterTest {
  private static final int SEEDS = 2_000;
  private static final List<String> SYNTAX =
      List.of(
          "\"", "\\", "\", right=\"", "\")", "\"…\"", "…+3]", "…", ": ", " = ", "\n", "😀", "a");

  record Pair(Object left, Object right) {}

  @Test
  void valueThatFitsIsParsedBackExactly() {
    int whole = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Pair value = new Pair(random(new Random(seed), 3, 4), (long) seed);
      if (PayloadValues.format(value, 1 << 20).length() <= PayloadValues.MAX_TRACE_CHARACTERS) {
        assertThat(rebuild(TraceValue.parse("k = " + PayloadValues.format(value)).value()))
            .isEqualTo(value);
        whole++;
      }
    }
    assertThat(whole).isGreaterThan(SEEDS * 9 / 10);
  }

  @Test
  void shortenedValueKeepsItsLastFieldAndItsSizesAndInventsNothing() {
    for (int seed = 0; seed < SEEDS / 4; seed++) {
      Pair value = new Pair(random(new Random(seed), 3, 40), (long) seed);
      int room = 150 + 2 * seed;

      String text = PayloadValues.format(value, room);

      TraceValue parsed = TraceValue.parse(text);
      assertThat(text).hasSizeLessThanOrEqualTo(room);
      assertThat(StandardCharsets.UTF_8.newEncoder().canEncode(text)).as(text).isTrue();
      assertThat(parsed.get("right").asLong()).as(text).isEqualTo(seed);
      assertThat(Abbreviations.NONE.apply(parsed)).isEqualTo(text);
      assertPartOf(parsed, value);
    }
  }

  @Test
  void templatesApplyAroundAShortenedList() {
    String text = PayloadValues.format(new Pair(Collections.nCopies(99, 1), 7), 33);

    assertThat(
            Abbreviations.NONE.with(Pair.class, "{left.*} → {right}").apply(TraceValue.parse(text)))
        .isEqualTo("1, 1, …+97 → 7");
  }

  @Test
  void ordinaryValueHasTheTextThatSavedTestsHashed() {
    Pair value =
        new Pair(Map.of(1, 0.1f, 10, Optional.empty()), Set.of(new NodeId(2), "a", 'c', 9, 10));

    assertThat(PayloadValues.format(value)).isEqualTo(PayloadValues.render(value));
  }

  @Test
  void storedTextWithoutEscapesIsStillRead() {
    assertThat(rebuild(TraceValue.parse("Pair(left=\"C:\\a\\\", right=\"say \"hi\"\")")))
        .isEqualTo(new Pair("C:\\a\\", "say \"hi\""));
    assertThat(TraceValue.parse("[1, 2, 3…").size()).isEqualTo(-1);
  }

  private static Object random(Random random, int depth, int width) {
    IntStream size = IntStream.range(0, random.nextInt(width));
    return switch (random.nextInt(depth == 0 ? 2 : 5)) {
      case 0 -> random.nextLong() >> random.nextInt(64);
      case 1 ->
          size.mapToObj(_ -> SYNTAX.get(random.nextInt(SYNTAX.size())))
              .collect(Collectors.joining());
      case 2 -> size.mapToObj(_ -> random(random, depth - 1, width)).toList();
      case 3 ->
          size.boxed()
              .collect(
                  Collectors.toMap(
                      i -> SYNTAX.get(i % SYNTAX.size()) + i,
                      _ -> random(random, depth - 1, width)));
      default -> new Pair(random(random, depth - 1, width), random(random, depth - 1, width));
    };
  }

  private static Object rebuild(TraceValue value) {
    return switch (value.kind()) {
      case INTEGER -> value.asLong();
      case LIST -> value.elements().stream().map(PayloadFormatterTest::rebuild).toList();
      case MAP ->
          value.entries().stream()
              .collect(Collectors.toMap(it -> rebuild(it.getKey()), it -> rebuild(it.getValue())));
      case RECORD -> new Pair(rebuild(value.get("left")), rebuild(value.get("right")));
      default -> value.asText();
    };
  }

  private static void assertPartOf(TraceValue part, @Nullable Object whole) {
    switch (whole) {
      case Pair pair -> assertPartOf(part, List.of(pair.left(), pair.right()));
      case List<?> list -> {
        assertThat(part.size()).isEqualTo(list.size());
        assertThat(part.isTruncated()).isEqualTo(part.elements().size() < list.size());
        IntStream.range(0, part.elements().size())
            .forEach(i -> assertPartOf(part.get(i), list.get(i)));
      }
      case Map<?, ?> map -> {
        assertThat(part.size()).isEqualTo(map.size());
        part.entries().forEach(it -> assertPartOf(it.getValue(), map.get(it.getKey().asText())));
      }
      case String text when part.isTruncated() ->
          assertThat(part.asText())
              .startsWith(text.substring(0, 20))
              .endsWith(text.substring(text.length() - 20));
      case null, default -> assertThat(rebuild(part)).isEqualTo(whole);
    }
  }
}
