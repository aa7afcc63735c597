package dev.faultline.server.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Every Markdown construct and YAML key, at a tenth of the size limit and at the limit.
@Tag("full")
class LargeContentSuite {

  /// Ten times the size costs ten times as much if the cost is linear, and a hundred if quadratic.
  private static final int MAX_FACTOR = 25;

  /// Covers a collection of the heap, and the compiler's threads.
  private static final Duration ALLOWANCE = Duration.ofSeconds(2);

  @TestFactory
  Stream<DynamicTest> markdownCostsFollowSize() {
    LargeDraft draft =
        new LargeDraft(TestAuthor.withLesson(SharedServers.scripted()), "my-retries");
    return LargeMarkdown.constructs().stream()
        .map(name ->
            DynamicTest.dynamicTest(
                name,
                () ->
                    assertLinear(
                        draft.saveLesson(LargeMarkdown.text(name, LargeDraft.LIMIT_BYTES / 10)),
                        draft.saveLesson(LargeMarkdown.text(name, LargeDraft.LIMIT_BYTES)))));
  }

  @TestFactory
  Stream<DynamicTest> yamlCostsFollowSize() {
    TestAuthor author = CopiedLesson.in(SharedServers.scripted(), "paxos/acceptor").author();
    LargeDraft draft = new LargeDraft(author, "my-hello-fault");
    // The files themselves are up to 50 kB long.
    List<LargeYaml.Variant> small = LargeYaml.of(author, 20_000);
    List<LargeYaml.Variant> large = LargeYaml.of(author, 200_000);
    return IntStream.range(0, large.size())
        .mapToObj(i ->
            DynamicTest.dynamicTest(
                large.get(i).name(),
                () -> {
                  String path = large.get(i).path();
                  String original = author.text(path);
                  try {
                    assertLinear(
                        draft.save(path, small.get(i).text()),
                        draft.save(path, large.get(i).text()));
                  } finally {
                    CopiedLesson.write(author, path, original);
                  }
                }));
  }

  private static void assertLinear(LargeDraft.Cost small, LargeDraft.Cost large) {
    assertThat(large.processorTime())
        .isLessThan(small.processorTime().multipliedBy(MAX_FACTOR).plus(ALLOWANCE));
  }
}
