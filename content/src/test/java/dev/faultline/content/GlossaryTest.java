package dev.faultline.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.LessonBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Terms, and where lessons link to them.
class GlossaryTest {

  private static final String TERMS =
      """
      terms:
        - { id: vote, zh: [投票], en: [vote], about: { zh: 表态。, en: 'A "yes" or no.' } }
        - { id: vote-count, zh: [投票数], en: [vote count], about: { zh: 几票。, en: How many. } }
        - { id: promise, zh: [承诺], en: [promise], about: { zh: 保证。, en: A word. }, lessons: [second] }
      """;

  @TempDir Path root;
  private ContentFolder folder;

  @BeforeEach
  void write() {
    folder = new ContentFolder(root).write("lessons/glossary.yaml", TERMS);
  }

  @Test
  void firstUseOfATermIsLinkedWithItsMeaning() {
    assertThat(english("Votes are counted. A vote is one.")).containsExactly("Votes");
    assertThat(page(Language.EN)).contains("data-about=\"A &quot;yes&quot; or no.\"");
    assertThat(chinese("先投票，再投票。")).containsExactly("投票");
  }

  @Test
  void longestNameWins() {
    assertThat(english("The vote count, then a vote.")).containsExactly("vote count", "vote");
    assertThat(chinese("数投票数。")).containsExactly("投票数");
  }

  @Test
  void codeHeadingsLinksAndQuotationsAreLeftAlone() {
    String text =
        """
        ## A vote {#vote}

        `vote` and [a vote](https://example.org), “one vote” and a devoted pivoter.

        > A vote.

        ```java
        vote();
        ```

        :::misbelief A vote is forever
        No vote is.
        :::
        """;

    assertThat(links(text, text)).containsExactly("vote");
    assertThat(page(Language.EN)).containsPattern("No <a class=\"term\"[^>]*>vote</a> is");
  }

  @Test
  void ordinaryWordIsLinkedOnlyWhereItsTermNamesTheLesson() {
    assertThat(english("I promise.")).isEmpty();
    assertThat(english("I [promise](term:promise), and vote.")).containsExactly("promise", "vote");
  }

  @Test
  void instructorCanOverrideTerm(@TempDir Path own) throws ContentException {
    String changed =
        TERMS.replace("How many.", "Counted by us.").replace("[second]", "[my-lesson]");
    new InstructorFolder(own).write("lessons/glossary.yaml", changed);

    CourseCatalogue catalogue = CourseCatalogue.load(new ContentFolders(root, Optional.of(own)));

    assertThat(catalogue.glossary().terms()).hasSize(3);
    assertThat(catalogue.glossary().term("vote-count"))
        .map(term -> term.about().en())
        .hasValue("Counted by us.");
  }

  @Test
  void reportsErrorsWithLineNumbers() {
    folder.write(
        "lessons/glossary.yaml",
        """
        terms:
          - id: Vote
            zh: [投票]
            en: [vote]
            about: { zh: 表态。, en: Yes or no. }
          - id: ballot
            zh: [投票]
            en: []
            about: { zh: 表态。, en: Yes or no. }
            lessons: [nowhere]
            source: "[x](http://example.org)"
            explained-in: elsewhere
        """);

    assertThat(folder.problems().stream().map(ContentProblem::toString))
        .anySatisfy(it -> assertThat(it).contains(":2: the id 'Vote' is not allowed"))
        .anySatisfy(it -> assertThat(it).contains(":8: the term has no name in 'en'"))
        .anySatisfy(it -> assertThat(it).contains(":12: 'explained-in' names 'elsewhere'"))
        .anySatisfy(it -> assertThat(it).contains(":10: 'lessons' names 'nowhere'"))
        .anySatisfy(it -> assertThat(it).contains(":11: the link 'http://example.org'"));
  }

  @Test
  void unchangedGlossaryIsParsedOnce() throws ContentException {
    assertThat(CourseCatalogue.load(root).glossary().terms().getFirst())
        .isSameAs(CourseCatalogue.load(root).glossary().terms().getFirst());
  }

  @Test
  void unchangedGlossaryIsCheckedAgainstAChangedOutline() throws IOException {
    assertThat(folder.problems()).isEmpty();
    String outline = Files.readString(root.resolve("outline.yaml"));
    folder.write("outline.yaml", outline.replace("second", "renamed"));

    for (int load = 0; load < 2; load++) {
      assertThat(folder.problems().stream().map(ContentProblem::toString))
          .anyMatch(it -> it.contains("'lessons' names 'second'"));
    }
  }

  @Test
  void linkToAnUnknownTermIsAProblem() {
    folder.write(ContentFolder.EN, text("[x](term:moon)"));
    folder.write(ContentFolder.ZH, text("文字"));

    assertThat(folder.problems().stream().map(ContentProblem::toString))
        .anySatisfy(
            it -> assertThat(it).contains("there is no term 'moon' in lessons/glossary.yaml"));
  }

  private List<String> english(String text) {
    return links(text, "文字");
  }

  private List<String> chinese(String text) {
    links("Text.", text);
    return linked(page(Language.ZH));
  }

  private List<String> links(String en, String zh) {
    folder.write(ContentFolder.EN, text(en)).write(ContentFolder.ZH, text(zh));
    return linked(page(Language.EN));
  }

  private static String text(String text) {
    return ContentFolder.lesson("[]", text + "\n\n:::exercise game\n");
  }

  private String page(Language language) {
    return folder.load().lesson("first").orElseThrow().text(language).blocks().stream()
        .map(LessonBlock::toString)
        .collect(Collectors.joining());
  }

  private static List<String> linked(String page) {
    return java.util.regex.Pattern.compile("<a class=\"term\"[^>]*>([^<]*)</a>")
        .matcher(page)
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
