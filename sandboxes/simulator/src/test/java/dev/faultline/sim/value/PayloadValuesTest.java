package dev.faultline.sim.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.api.Payload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PayloadValuesTest {

  private enum Colour {
    RED,
    GREEN
  }

  private record Leaf(int number, boolean flag, char letter, double ratio, @Nullable String text)
      implements Payload {}

  private record Tree(
      List<Leaf> leaves, Map<String, Colour> colours, Optional<byte[]> bytes, short small)
      implements Payload {}

  private record Nest(@Nullable Nest inner) implements Payload {}

  private record Anything(Object what) implements Payload {}

  private record Wide(
      long far,
      List<String> first,
      double ratio,
      float share,
      byte octet,
      char letter,
      boolean flag,
      Colour colour,
      @Nullable Nest nest,
      List<String> last)
      implements Payload {}

  /// Every overridable method misbehaves.
  private record Liar(int truth) implements Payload {

    @Override
    @SuppressWarnings("UnusedMethod") // the kernel must not call it
    public int truth() {
      return -1;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      throw new AssertionError("equals was called");
    }

    @Override
    public int hashCode() {
      throw new AssertionError("hashCode was called");
    }

    @Override
    public String toString() {
      throw new AssertionError("toString was called");
    }
  }

  @Test
  void setsAreValuesWhateverTheirOrder() {
    Anything one = new Anything(new LinkedHashSet<>(List.of("b", "a")));
    Anything copy = PayloadValues.copy(one);
    ValueDigest digest = new ValueDigest(RecordAccessorCache.NONE);
    RecordAccessor accessor = RecordAccessor.of(Anything.class);

    assertThat((Set<?>) copy.what()).isUnmodifiable().hasToString("[a, b]");
    assertThat(PayloadValues.render(one)).isEqualTo("Anything(what=[\"a\", \"b\"])");
    assertThat(PayloadByteSize.of(copy)).isEqualTo(2);
    assertThat(digest.of(accessor, one))
        .isEqualTo(digest.of(accessor, copy))
        .isNotEqualTo(digest.of(accessor, new Anything(Set.of("a", "c"))));
  }

  @Test
  void copySupportsEveryComponentType() {
    Leaf leaf = new Leaf(7, true, 'x', 0.5, "hi");
    Tree tree =
        new Tree(List.of(leaf), Map.of("a", Colour.RED), Optional.of(new byte[] {1, 2}), (short) 9);

    Tree copy = PayloadValues.copy(tree);

    assertThat(PayloadValues.render(copy)).isEqualTo(PayloadValues.render(tree));
    assertThat(copy.bytes().orElseThrow()).isNotSameAs(tree.bytes().orElseThrow());
  }

  @Test
  void copyPreservesComponentsOfEveryWidth() {
    Wide wide =
        new Wide(
            1L << 60,
            List.of("a"),
            0.1,
            0.2f,
            (byte) -3,
            '字',
            true,
            Colour.RED,
            null,
            List.of("z"));

    assertThat(PayloadValues.copy(wide)).isNotSameAs(wide).isEqualTo(wide);
  }

  @Test
  void copyIsIndependentOfTheOriginal() {
    List<Leaf> leaves = new ArrayList<>();
    byte[] bytes = {1};
    Tree copy =
        PayloadValues.copy(new Tree(leaves, new LinkedHashMap<>(), Optional.of(bytes), (short) 0));

    leaves.add(new Leaf(1, false, 'a', 0, null));
    bytes[0] = 9;

    assertThat(copy.leaves()).isEmpty();
    assertThat(copy.bytes().orElseThrow()).containsExactly(1);
    assertThatThrownBy(() -> copy.leaves().clear()).isInstanceOf(RuntimeException.class);
  }

  @Test
  void mixedListIsCopiedAndDigestedPerElementType() {
    byte[] bytes = {1};
    Anything mixed = new Anything(List.of(new Nest(null), new Anything(bytes), 2L, new Liar(3)));
    Anything copy = PayloadValues.copy(mixed);
    long before = digest(mixed);

    bytes[0]++;

    assertThat(digest(copy)).isEqualTo(before).isNotEqualTo(digest(mixed));
  }

  @Test
  void immutableRecordIsNotCopied() {
    Leaf leaf = new Leaf(1, true, 'b', 2, "c");

    assertThat(PayloadValues.copy(leaf)).isSameAs(leaf);
  }

  @Test
  void fieldsAreReadAndNoMethodOfTheRecordIsCalled() {
    Liar liar = new Liar(7);

    assertThat(PayloadValues.render(liar)).isEqualTo("Liar(truth=7)");
    assertThat(digest(liar)).isEqualTo(digest(new Liar(7))).isNotEqualTo(digest(new Liar(8)));
  }

  @Test
  void digestDependsOnEveryComponent() {
    List<Leaf> leaves =
        List.of(
            new Leaf(1, true, 'a', 0.5, "x"),
            new Leaf(2, true, 'a', 0.5, "x"),
            new Leaf(1, false, 'a', 0.5, "x"),
            new Leaf(1, true, 'b', 0.5, "x"),
            new Leaf(1, true, 'a', 0.25, "x"),
            new Leaf(1, true, 'a', 0.5, "y"),
            new Leaf(1, true, 'a', 0.5, null));

    assertThat(leaves.stream().mapToLong(PayloadValuesTest::digest).distinct().count())
        .isEqualTo(leaves.size());
  }

  @Test
  void mapCopyIsSortedByRenderedKey() {
    for (List<Integer> keys : List.of(List.of(1, 10, 9), List.of(1, 9, 10), List.of(9, 1, 10))) {
      Map<Integer, String> map = new LinkedHashMap<>();
      keys.forEach(key -> map.put(key, "v"));
      assertThat(PayloadValues.copy(map).keySet()).containsExactly(1, 10, 9);
    }
  }

  @Test
  void digestOfAMapDoesNotDependOnItsOrder() {
    Map<String, Colour> one = new LinkedHashMap<>();
    one.put("a", Colour.RED);
    one.put("b", Colour.GREEN);
    Map<String, Colour> other = new LinkedHashMap<>();
    other.put("b", Colour.GREEN);
    other.put("a", Colour.RED);

    assertThat(digest(tree(one))).isEqualTo(digest(tree(other)));
    assertThat(List.copyOf(PayloadValues.copy(tree(other)).colours().keySet()))
        .containsExactly("a", "b");
  }

  @Test
  void digestDistinguishesMapsWithSwappedValues() {
    Map<String, Colour> one = Map.of("a", Colour.RED, "b", Colour.GREEN);
    Map<String, Colour> other = Map.of("a", Colour.GREEN, "b", Colour.RED);

    assertThat(digest(tree(one))).isNotEqualTo(digest(tree(other)));
  }

  @Test
  void errorNamesUnsupportedType() {
    assertThatThrownBy(() -> digest(new Anything(new Thread())))
        .hasMessageContaining("a Thread is not allowed");
  }

  @Test
  void nestingTooDeepIsRefused() {
    Nest nest = new Nest(null);
    for (int i = 0; i < PayloadValues.MAX_DEPTH; i++) {
      nest = new Nest(nest);
    }
    Nest tooDeep = nest;

    assertThatThrownBy(() -> digest(tooDeep)).hasMessageContaining("nested more than 64 deep");
  }

  @Test
  void hugeValueIsRefused() {
    Anything huge = new Anything(Collections.nCopies(PayloadValues.MAX_PARTS + 1, "x"));

    assertThatThrownBy(() -> digest(huge)).hasMessageContaining("send it in pieces");
    assertThatThrownBy(() -> digest(new Anything("x".repeat(10_000_000))))
        .hasMessageContaining("send it in pieces");
    assertThat(PayloadValues.render(huge)).hasSizeLessThan(500);
  }

  private static Tree tree(Map<String, Colour> colours) {
    return new Tree(List.of(), colours, Optional.empty(), (short) 0);
  }

  private static long digest(Record value) {
    return new ValueDigest(new RecordAccessorCache())
        .of(RecordAccessor.of(value.getClass()), value);
  }
}
