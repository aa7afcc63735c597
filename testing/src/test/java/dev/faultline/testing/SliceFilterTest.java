package dev.faultline.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

class SliceFilterTest {

  @Test
  void integrationTestRunsInExactlyOneSliceAndEachSliceGetsAboutAThird() {
    List<List<Integer>> slices =
        IntStream.range(0, 300)
            .mapToObj(i -> slicesOf(test("a.Class" + i + "Test", "integration", "slow")))
            .toList();

    assertThat(slices).allSatisfy(it -> assertThat(it).hasSize(1));
    assertThat(slices.stream().collect(Collectors.groupingBy(it -> it, Collectors.counting())))
        .hasSize(3)
        .allSatisfy((_, size) -> assertThat(size).isBetween(80L, 120L));
  }

  @Test
  void defaultTierAndMarkedTestsRunInEverySlice() {
    assertThat(slicesOf(test("a.ATest"))).containsExactly(0, 1, 2);
    assertThat(slicesOf(test("a.ATest", "slow"))).containsExactly(0, 1, 2);
    assertThat(slicesOf(test("a.ATest", "integration", "every-slice"))).containsExactly(0, 1, 2);
  }

  @Test
  void oneSliceIncludesEverything() {
    assertThat(new SliceFilter(0, 1).apply(test("a.ATest", "integration")).included()).isTrue();
  }

  private static List<Integer> slicesOf(TestDescriptor test) {
    return IntStream.range(0, 3)
        .filter(index -> new SliceFilter(index, 3).apply(test).included())
        .boxed()
        .toList();
  }

  private static TestDescriptor test(String className, String... tags) {
    MethodSource source = MethodSource.from(className, "fact");
    return new AbstractTestDescriptor(UniqueId.forEngine("sample"), "fact", source) {
      @Override
      public Type getType() {
        return Type.TEST;
      }

      @Override
      public Set<TestTag> getTags() {
        return Stream.of(tags).map(TestTag::create).collect(Collectors.toSet());
      }
    };
  }
}
