package dev.faultline.teaching.authoring.original;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ThreeWayMergeTest {

  @Test
  void paragraphThatBothSidesAddedIsThereOnce() {
    assertThat(merge("A _ B _ C", "A _ NEW _ B _ C2", "A _ NEW _ B _ C"))
        .isEqualTo("A _ NEW _ B _ C2");
    assertThat(merge("A _ B _ C _ D", "A _ C _ D2", "A _ C _ D")).isEqualTo("A _ C _ D2");
  }

  @Test
  void sharedParagraphIsNeverDoubledWhateverElseIsEdited() {
    List<String> base = List.of("A", "B", "C", "D");
    for (String separator : List.of(" _ ", " ")) {
      for (int place = 0; place <= base.size(); place++) {
        for (int edits = 0; edits < 81; edits++) {
          List<String> mine = new ArrayList<>(base);
          List<String> theirs = new ArrayList<>(base);
          // Each ternary digit says whether a paragraph is unchanged, or which side has edited it.
          for (int i = 0, digits = edits; i < base.size(); i++, digits /= 3) {
            if (digits % 3 > 0) {
              (digits % 3 == 1 ? mine : theirs).set(i, base.get(i) + "2");
            }
          }
          mine.add(place, "NEW");
          theirs.add(place, "NEW");

          String merged =
              merge(
                  String.join(separator, base),
                  String.join(separator, mine),
                  String.join(separator, theirs));

          boolean hasConflict = merged.contains("]/[");
          assertThat(hasConflict || merged.split("NEW", -1).length == 2)
              .as("%s + %s = %s", mine, theirs, merged)
              .isTrue();
        }
      }
    }
  }

  @Test
  void combinesChangesOfDifferentLines() {
    assertThat(merge("a b c d", "a B c d", "a b C d e")).isEqualTo("a B C d e");
    assertThat(merge("a b c d", "x y a b c d", "a b d")).isEqualTo("x y a b d");
  }

  @Test
  void equalChangesAreMadeOnce() {
    assertThat(merge("a b", "a x b", "a x b")).isEqualTo("a x b");
  }

  @Test
  void overlappingChangesConflict() {
    assertThat(merge("a b c d", "a X d", "a b Y d")).isEqualTo("a [X]/[b, Y] d");
    assertThat(merge("a b", "a x b", "a y b")).isEqualTo("a [x]/[y] b");
    assertThat(merge("a b c", "a c", "a B c")).isEqualTo("a []/[B] c");
  }

  @Test
  void deletedFileConflictsWithAnyEdit() {
    assertThat(merge("a", "a x", "")).isEqualTo("[a, x]/[]");
    assertThat(merge("a", "a", "")).isEmpty();
    assertThat(merge("", "", "a")).isEqualTo("a");
  }

  @Test
  void quizIsMergedAsAWhole() {
    assertThat(ThreeWayMerge.lines(":::exercise e\r\ntext\n:::quiz q\n- [x] a\n:::\n"))
        .containsExactly(":::exercise e", "text", ":::quiz q\n- [x] a\n:::", "");
  }

  @Test
  void sectionsCoverAllThreeTexts() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      List<List<String>> texts =
          Stream.generate(
                  () -> random.ints(random.nextInt(9), 0, 4).mapToObj(String::valueOf).toList())
              .limit(3)
              .toList();

      List<ThreeWayMerge.Section> sections =
          ThreeWayMerge.of(texts.get(0), texts.get(1), texts.get(2));

      assertThat(sections.stream().flatMap(it -> it.base().stream()).toList())
          .isEqualTo(texts.get(0));
      assertThat(sections.stream().flatMap(it -> it.mine().stream()).toList())
          .isEqualTo(texts.get(1));
      assertThat(sections.stream().flatMap(it -> it.theirs().stream()).toList())
          .isEqualTo(texts.get(2));
    }
  }

  private static String merge(String base, String mine, String theirs) {
    return ThreeWayMerge.of(words(base), words(mine), words(theirs)).stream()
        .flatMap(it ->
            it.isConflict()
                ? Stream.of(it.mine() + "/" + it.theirs())
                : (it.isPending() ? it.theirs() : it.mine()).stream())
        .map(it -> it.isEmpty() ? "_" : it)
        .collect(Collectors.joining(" "));
  }

  /// Each word is a line, and `_` is a blank one.
  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.replace("_", "").split(" ", -1));
  }
}
