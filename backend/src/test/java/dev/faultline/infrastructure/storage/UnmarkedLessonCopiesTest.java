package dev.faultline.infrastructure.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnmarkedLessonCopiesTest {

  /// Seven of the 13 sections of `dns`, which is the least that makes a copy.
  static final String COPY = lesson("moved walk ttl prefetch forgery by-hand break");

  static final String NAMESAKE = lesson("moved walk ttl prefetch forgery by-hand mine");

  @Test
  void marksEntriesInEitherStyleAndKeepsTheRestOfTheText() throws IOException {
    String outline =
        """
        \uFEFF# Spring term 🌱
        parts:
          - id: my-lessons
            lessons:
              - { id: my-dns, zh: 域名 }  # week 1
              - en: CAP
                id: "my-cap"
        """;
    String cap = lesson("stale words strict available conclude by-hand break exercise");

    assertThat(new UnmarkedLessonCopies().mark(outline, Map.of("dns", COPY, "cap", cap)))
        .isEqualTo(
            """
            \uFEFF# Spring term 🌱
            parts:
              - id: my-lessons
                lessons:
                  - { id: my-dns, replaces: dns, zh: 域名 }  # week 1
                  - en: CAP
                    id: "my-cap"
                    replaces: cap
            """);
  }

  @Test
  void leavesANamesakeAndASecondCopy() throws IOException {
    String outline = "parts: [{id: mine, lessons: [{id: my-dns}, {id: my-dns-2}]}]";

    assertThat(new UnmarkedLessonCopies().mark(outline, Map.of("dns", NAMESAKE, "dns-2", COPY)))
        .isEqualTo(outline);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "parts: [{id: mine, lessons: [{id: my-dns, replaces: none}]}]",
        "parts: [{id: my-dns, lessons: [my-dns, {en: DNS}]}]",
        "parts: [{id: mine, lessons: [{id: my-dns}",
        "parts: my-dns",
        ""
      })
  void leavesAnOutlineThatHasAMarkOrAnError(String outline) throws IOException {
    assertThat(new UnmarkedLessonCopies().mark(outline, Map.of("dns", COPY))).isEqualTo(outline);
  }

  private static String lesson(String sections) {
    return Stream.of(sections.split(" "))
        .map(id -> "## A section {#" + id + "}\n\nText.\n\n")
        .collect(Collectors.joining());
  }
}
