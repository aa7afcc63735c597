package dev.faultline.sim.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperationCodecTest {

  enum Mode {
    READ,
    READ_ONLY
  }

  record Item(int id, long amount) {
    Item {
      if (id == 13) {
        throw new IllegalArgumentException("id 13 is reserved");
      }
    }
  }

  sealed interface Request {
    record PlaceOrder(Item item, Mode mode, int limit, boolean isUrgent, List<Integer> delays)
        implements Request {}

    record Add(String key, long delta) implements Request {}

    record Clear() implements Request {}
  }

  record Note(int id, String text) {}

  record Pair(List<Integer> sides) {}

  private static final OperationCodec<Item> ITEM =
      OperationCodec.of(Item.class, "#{id:1..99} {amount:0..}");
  private static final OperationCodec<Request> DEFAULT = OperationCodec.of(Request.class);
  private static final OperationCodec<Request> CUSTOM =
      OperationCodec.of(
          Request.class,
          OperationCodec.of(
              Request.PlaceOrder.class,
              "{item} {mode:upper}[ in {limit:1..9} ms][ urgent{isUrgent:flag}][ d{delays:0..9?-}]*",
              ITEM),
          OperationCodec.of(Request.Add.class, "{key}={delta:-99..+99}"));

  private record Lock(Set<Integer> keys) {}

  @Test
  void setIsWrittenAsASortedList() {
    OperationCodec<Lock> codec = OperationCodec.of(Lock.class, "lock[ {keys}]*");

    assertThat(codec.format(new Lock(Set.of(3, 1, 2)))).isEqualTo("lock 1 2 3");
    assertThat(codec.tryParse("lock 2 1")).contains(new Lock(Set.of(1, 2)));
    assertThat(codec.tryParse("lock")).contains(new Lock(Set.of()));
  }

  @Test
  void everyOperationSurvivesARoundTrip() {
    SplittableRandom random = new SplittableRandom(48);
    for (int i = 0; i < 2_000; i++) {
      Request request = anyRequest(random);

      assertThat(DEFAULT.parse(DEFAULT.format(request))).isEqualTo(request);
      assertThat(CUSTOM.parse(CUSTOM.format(request))).isEqualTo(request);
    }
  }

  @Test
  void damagedTextIsRejectedOrSurvivesARoundTrip() {
    SplittableRandom random = new SplittableRandom(49);
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder(CUSTOM.format(anyRequest(random)));
      int start = random.nextInt(text.length());
      text.replace(start, start + random.nextInt(3), " -+09d#".charAt(random.nextInt(7)) + "");

      CUSTOM
          .tryParse(text.toString())
          .ifPresent(it -> assertThat(CUSTOM.parse(CUSTOM.format(it))).isEqualTo(it));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "place-order 7 30 read-only 0 false, #7 30 READ_ONLY",
    "place-order 7 30 read 5 true 0 -1, #7 30 READ in 5 ms urgent d0 d-",
    "add x 0, x=+0",
    "add x -4, x=-4",
    "clear, clear"
  })
  void defaultFormatAndTemplateDescribeTheSameOperation(String plain, String custom) {
    assertThat(CUSTOM.format(DEFAULT.parse(plain))).isEqualTo(custom);
    assertThat(DEFAULT.format(CUSTOM.parse(custom))).isEqualTo(plain);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "clear ",
        "x=4",
        "=+4",
        "#+7 30 READ",
        "#7 -0 READ",
        "#7 99999999999999999999 READ",
        "#7 30 WRITE",
        "#7 30 READ in 5",
        "#7 30 READ d"
      })
  void malformedTextIsRejected(String text) {
    assertThat(CUSTOM.tryParse(text)).isEmpty();
  }

  @Test
  void errorNamesTheTextTheFormAndAnExample() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CUSTOM.parse("#100 30 READ"))
        .withMessage(
            "'#100 30 READ' is not a valid operation: id is '100', but must be a whole number from 1"
                + " to 99; write it"
                + " as '#<id> <amount> <READ|READ_ONLY>[ in <limit> ms][ urgent][ d<delays>]...' or"
                + " '<key>=<delta>' or 'clear', for example '#1 1 READ'");
  }

  @Test
  void errorIncludesTheRejectionOfAConstructor() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ITEM.withExample("#7 30").parse("#13 1"))
        .withMessageContainingAll("id 13 is reserved", "for example '#7 30'");
  }

  @Test
  void shortFormIsCompletedWithTheDefaultSuffix() {
    OperationCodec<Item> codec = ITEM.withDefaultSuffix(" 30");

    assertThat(codec.format(codec.parse("#7"))).isEqualTo("#7 30");
    assertThat(codec.parse("#7 5")).isEqualTo(new Item(7, 5));
  }

  @Test
  void prefixEndsAtAWordBoundary() {
    assertThat(ITEM.parsePrefix("#7 30 more")).isEqualTo(new Item(7, 30));
    assertThatIllegalArgumentException().isThrownBy(() -> ITEM.parsePrefix("#7 30more"));
  }

  @Test
  void rangeWithASignAcceptsSignedNumbers() {
    assertThat(OperationCodec.of(Item.class, "{id:+1..9} {amount:-9..9}").parse("+7 +3"))
        .isEqualTo(new Item(7, 3));
  }

  @Test
  void restIncludesSpaces() {
    assertThat(OperationCodec.of(Note.class, "{id} {text:rest}").parse("1 flat white"))
        .isEqualTo(new Note(1, "flat white"));
  }

  @Test
  void listOfTheWrongLengthIsNotFormatted() {
    OperationCodec<Pair> codec = OperationCodec.of(Pair.class, "{sides}x{sides}");

    assertThat(codec.format(new Pair(List.of(2, 3)))).isEqualTo("2x3");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.format(new Pair(List.of(2))))
        .withMessageContaining("takes 2");
  }

  @ParameterizedTest
  @CsvSource({
    "{id}, {amount} is missing",
    "{id} {price}, {price} is not a component",
    "{id}[ {amount}, unbalanced",
    "{id}] {amount}, unbalanced",
    "{id} {amount, is not closed",
    "{id:upper} {amount}, is not a range",
    "{id:0..9999999999} {amount}, exceeds the type"
  })
  void malformedTemplateIsRejected(String template, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> OperationCodec.of(Item.class, template))
        .withMessageContainingAll(template, problem);
  }

  private static Request anyRequest(SplittableRandom random) {
    return switch (random.nextInt(4)) {
      case 0 -> new Request.Clear();
      case 1 -> new Request.Add("k" + random.nextInt(9), random.nextInt(-99, 100));
      default ->
          new Request.PlaceOrder(
              new Item(random.nextInt(14, 100), random.nextLong(Long.MAX_VALUE)),
              Mode.values()[random.nextInt(2)],
              random.nextInt(3),
              random.nextBoolean(),
              Stream.generate(() -> random.nextInt(-1, 10)).limit(random.nextInt(4)).toList());
    };
  }
}
