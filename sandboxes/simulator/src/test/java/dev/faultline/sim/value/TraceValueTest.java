package dev.faultline.sim.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Abbreviations;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceValue;
import dev.faultline.sim.TraceValue.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TraceValueTest {

  private static final int SEEDS = 500;

  enum Colour {
    RED
  }

  record Pair(Object left, Object right) {}

  record Empty() {}

  record Reply(long order, String text, boolean isDone) {}

  @Test
  void parsingInvertsRendering() {
    int complete = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      Pair value = new Pair(randomValue(random, 3), randomValue(random, 3));
      String text = PayloadValues.render(value);

      if (text.length() <= PayloadRenderer.MAX_CHARACTERS) {
        assertSame(TraceValue.parse(text), value, "seed " + seed + ": " + text);
        complete++;
      }
    }
    assertThat(complete).isGreaterThan(SEEDS / 2);
  }

  @Test
  void truncatedRecordParsesWithoutPartialNumbers() {
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed);
      String whole = PayloadValues.render(new Pair(randomValue(random, 2), randomValue(random, 2)));
      List<Long> numbers = numbers(TraceValue.parse(whole));
      for (int length = "Pair(".length(); length < whole.length() - 1; length++) {
        String text = whole.substring(0, length) + "…";

        TraceValue value = TraceValue.parse(text);

        assertThat(value.type()).as(text).isEqualTo("Pair");
        assertThat(value.isTruncated()).as(text).isTrue();
        assertThat(numbers(value)).as(text).isEqualTo(numbers.subList(0, numbers(value).size()));
        assertThat(Abbreviations.NONE.apply(value)).isEqualTo(text);
      }
    }
  }

  @Test
  void malformedTextIsPreservedWithoutThrowing() {
    Abbreviations all =
        Abbreviations.NONE.with(Pair.class, "{*-left} {left.*} {right.0}").withUnnamed(Pair.class);
    String noise = "()[]{}\"', =:…-9a";
    for (int seed = 0; seed < 4 * SEEDS; seed++) {
      Random random = new Random(seed);
      StringBuilder text =
          new StringBuilder(PayloadValues.render(new Pair(randomValue(random, 2), 1)));
      text.setCharAt(random.nextInt(text.length()), noise.charAt(random.nextInt(noise.length())));
      if (random.nextBoolean()) {
        text.setLength(random.nextInt(text.length()));
        text.append('…');
      }

      TraceValue value = TraceValue.parse(text.toString());

      assertThat(Abbreviations.NONE.apply(value)).isEqualTo(text.toString());
      assertThat(all.apply(value)).as("seed %d", seed).isNotNull();
    }
  }

  @Test
  void missingFieldsReadAsDefaults() {
    TraceValue missing = TraceValue.parse("Empty()").get("order").get(3).get("id");

    assertThat(missing.exists()).isFalse();
    assertThat(missing.asLong()).isZero();
    assertThat(missing.asText()).isEmpty();
    assertThat(missing.isTrue()).isFalse();
    assertThat(missing.elements()).isEmpty();
  }

  @Test
  void recordWithTheSameNameAndOtherFieldsIsAnotherType() {
    assertThat(TraceValue.parse("Reply(order=1)").is(Reply.class)).isFalse();
    assertThat(TraceValue.parse(PayloadValues.render(new Reply(1, "", true))).is(Reply.class))
        .isTrue();
  }

  @Test
  void stringMayHoldQuotesAndRecordSyntax() {
    String text = "ETag: \"v1\", \"v2\" | Reply(order=9)";

    TraceValue reply = TraceValue.parse(PayloadValues.render(new Reply(1, text, true)));

    assertThat(reply.get("text").asText()).isEqualTo(text);
    assertThat(reply.walk().filter(TraceValue::isRecord)).hasSize(1);
  }

  @Test
  void logLineThatLooksLikeARecordIsText() {
    TraceEvent log = new TraceEvent(0, TraceEvent.Kind.LOG, 0, -1, -1, "", "Empty()");

    assertThat(log.payload().kind()).isEqualTo(Kind.TEXT);
  }

  @Test
  void writeHasAKeyAndAValue() {
    TraceValue write = TraceValue.parse("a = b/7 = Empty()");

    assertThat(write.key()).isEqualTo("a = b/7");
    assertThat(write.value().is(Empty.class)).isTrue();
  }

  @Test
  void depthLengthAndNumbersAreBounded() {
    assertThat(TraceValue.parse("[".repeat(64) + "]".repeat(64)).kind()).isEqualTo(Kind.LIST);
    assertThat(TraceValue.parse("[".repeat(100_000)).kind()).isEqualTo(Kind.TEXT);
    assertThat(TraceValue.parse("a".repeat(100_000)).toString()).hasSize(601);
    assertThat(TraceValue.parse("9223372036854775808").isInteger()).isFalse();
    assertThat(TraceValue.parse("4294967296").asInt()).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void noteIsReadByWords() {
    TraceValue note = TraceValue.parse("hits 7 ×3");

    assertThat(List.of(note.word(0), note.word(2), note.word(3), note.wordsFrom(1)))
        .containsExactly("hits", "×3", "", "7 ×3");
    assertThat(note.token(1).asLong()).isEqualTo(7);
    assertThat(TraceValue.parse("paint RED").token(1).asEnum(Colour.class)).contains(Colour.RED);
    assertThat(note.token(9).asEnum(Colour.class)).isEmpty();
  }

  @Test
  void abbreviationsApplyAtAnyDepthAndLeaveStringsAlone() {
    Abbreviations named = Abbreviations.NONE.with(Reply.class, "#{order} {text}");
    Abbreviations unnamed = Abbreviations.NONE.with(Reply.class, "#{0}").withUnnamed(Reply.class);
    Reply reply = new Reply(7, "{order} $1", true);
    TraceValue write =
        TraceValue.parse("k = " + PayloadValues.render(new Pair(reply, List.of(reply))));

    assertThat(named.apply(write)).isEqualTo("k = Pair(left=#7 {order} $1, right=[#7 {order} $1])");
    assertThat(unnamed.apply(write)).isEqualTo("k = Pair(#7, right=[#7])");
    assertThat(unnamed.fill("{right.*}/{left.isDone}/{other}", write.value()))
        .isEqualTo("#7/true/");
  }

  @Test
  void fieldsAreRewrittenOrOmittedInAnyRecord() {
    Abbreviations table =
        Abbreviations.NONE
            .withField("order", it -> it.asLong() == 0, "")
            .withField("text", TraceValue::isString, "<{}>");
    TraceValue pair =
        TraceValue.parse(
            PayloadValues.render(new Pair(new Reply(0, "a", true), new Reply(7, "b", false))));

    assertThat(table.apply(pair))
        .isEqualTo("Pair(left=Reply(<a>, isDone=true), right=Reply(order=7, <b>, isDone=false))");
    assertThat(table.fill("{right.*-isDone}", pair)).isEqualTo("order=7, <b>");
  }

  @Test
  void newestTemplateAppliesAndTruncatedRecordsHaveNone() {
    Abbreviations table =
        Abbreviations.NONE.with(TraceValue::isRecord, TraceValue::type).with(Pair.class, "{right}");

    assertThat(table.apply(TraceValue.parse("Pair(left=1, right=Empty())"))).isEqualTo("Empty");
    assertThat(table.apply(TraceValue.parse("Pair(left=Empty(), right=12…")))
        .isEqualTo("Pair(left=Empty, right=12…");
  }

  @Test
  void unwrapOpensOnlyTheGivenWrapper() {
    TraceValue pair = TraceValue.parse("Pair(left=1, right=Empty())");

    assertThat(pair.unwrap(Pair.class).unwrap(Empty.class).type()).isEqualTo("Empty");
    assertThat(pair.unwrap(Reply.class).fields()).containsExactly("left", "right");
  }

  private static List<Long> numbers(TraceValue value) {
    return value.walk().filter(TraceValue::isInteger).map(TraceValue::asLong).toList();
  }

  private static Object randomValue(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 6 : 11)) {
      case 0 -> random.nextLong() >> random.nextInt(64);
      case 1 -> randomText(random);
      case 2 -> new Empty();
      case 3 -> random.nextGaussian() / 1e5;
      case 4 -> List.of(true, Colour.RED, Optional.empty(), new byte[40]).get(random.nextInt(4));
      case 5 -> "\"',)a".charAt(random.nextInt(5));
      case 6 -> Optional.of(randomValue(random, depth - 1));
      case 7 -> Map.of(1L, randomValue(random, depth - 1), "k", randomValue(random, 0));
      case 8 -> Stream.generate(() -> randomValue(random, depth - 1)).limit(depth % 3).toList();
      default -> new Pair(randomValue(random, depth - 1), randomValue(random, depth - 1));
    };
  }

  /// Text is unambiguous unless a quote is followed by a separator or a closing bracket.
  private static String randomText(Random random) {
    List<String> parts = List.of("a", "\"a", ", ", "=", " = ", "(", ")", "]", "}", ": ", "…", "中");
    List<String> chosen = new ArrayList<>();
    for (int i = random.nextInt(5); i > 0; i--) {
      chosen.add(parts.get(random.nextInt(parts.size())));
    }
    return String.join("", chosen);
  }

  private static void assertSame(TraceValue parsed, Object value, String context) {
    assertThat(parsed.toString()).as(context).isEqualTo(PayloadValues.render(value));
    switch (value) {
      case Long number -> assertThat(parsed.asLong()).as(context).isEqualTo(number);
      case String text -> assertThat(parsed.asText()).as(context).isEqualTo(text);
      case Empty _ -> assertThat(parsed.is(Empty.class)).as(context).isTrue();
      case Optional<?> optional when optional.isPresent() ->
          assertSame(parsed, optional.get(), context);
      case Pair(Object left, Object right) -> {
        assertSame(parsed.get("left"), left, context);
        assertSame(parsed.get("right"), right, context);
      }
      case List<?> list -> {
        assertThat(parsed.elements()).as(context).hasSameSizeAs(list);
        for (int i = 0; i < list.size(); i++) {
          assertSame(parsed.get(i), list.get(i), context);
        }
      }
      case Map<?, ?> map -> {
        assertThat(parsed.entries()).as(context).hasSize(map.size());
        for (Map.Entry<TraceValue, TraceValue> entry : parsed.entries()) {
          Object key = entry.getKey().isInteger() ? (Object) 1L : "k";
          assertSame(entry.getValue(), Objects.requireNonNull(map.get(key)), context);
        }
      }
      default -> assertThat(parsed.kind()).as(context).isEqualTo(Kind.SYMBOL);
    }
  }
}
