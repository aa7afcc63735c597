package dev.faultline.teaching.importer;

import static dev.faultline.teaching.importer.ImportFixture.ids;
import static dev.faultline.teaching.importer.ImportFixture.notices;
import static dev.faultline.teaching.importer.ImportFixture.splitAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.teaching.importer.report.ImportException;
import dev.faultline.teaching.importer.report.ImportReport;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Splitting, order, ids, encodings, and what an import refuses to do.
class NotesImporterTest {
  @TempDir private Path directory;
  private ImportFixture fixture;

  @BeforeEach
  void createFixture() throws Exception {
    fixture = new ImportFixture(directory);
  }

  @Test
  void splitsOnlyAtHeadingsOutsideCodeCommentsAndFoldedBlocks() throws Exception {
    Path file =
        fixture.write(
            "book.md",
            """
            [TOC]

            # Storage
            ## Logs
            ```sh
            ## a shell comment
            ```
            %%
            ## Exam answers
            %%
            <details>

            ## Folded

            </details>

            Snapshots
            ---
            ##### Deep
            Text.
            """);

    ImportReport report = fixture.run(file, splitAt(2));

    assertThat(ids(report)).containsExactly("my-logs", "my-snapshots");
    assertThat(fixture.files().get("outline.yaml")).contains("id: my-storage", "en: Storage");
    assertThat(fixture.html("my-logs")).contains("## a shell comment").doesNotContain("Exam");
    assertThat(fixture.html("my-snapshots")).contains(">Deep</h2>");
  }

  @Test
  void byDefaultOnlyALongFileIsSplit() throws Exception {
    String note = "# Title\n\nIntro.\n\n## One\n\n%1$s\n\n## Two\n\n%1$s\n";
    Path small = fixture.write("small.md", note.formatted("Text."));
    Path large = fixture.write("large.md", note.formatted("Text. ".repeat(1100)));

    assertThat(ids(fixture.run(small, ImportOptions.defaults()))).containsExactly("my-small");
    assertThat(ids(fixture.run(large, ImportOptions.defaults())))
        .containsExactly("my-title", "my-one", "my-two");
  }

  @Test
  void foldersBecomePartsInNaturalOrderAndEachFileHasItsLanguage() throws Exception {
    for (String name : List.of("week 10/c", "week 2/10 b", "week 2/9 a", "README", ".trash/x")) {
      fixture.write(name + ".md", "Some English text.\n");
    }
    fixture.write("week 10/第十章.md", "# 第十章\n\n这是用 Java 写的例子。\n");
    fixture.write("week 10/第二章.md", "# 第二章\n\n正文。\n");

    ImportReport report = fixture.run();

    assertThat(report.lessons())
        .extracting(lesson -> lesson.title() + lesson.file().replaceAll(".*/lesson", ""))
        .containsExactly("notes.en.md", "a.en.md", "b.en.md", "c.en.md", "第二章.zh.md", "第十章.zh.md");
    assertThat(fixture.catalogue().parts())
        .extracting(part -> part.id())
        .containsExactly("start", "my-notes", "my-week-2", "my-week-10");
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "docs"})
  void mkDocsNavGivesOrderAndTitles(String source) throws Exception {
    fixture.write(
        "mkdocs.yml",
        """
        site_name: Systems
        emoji: !!python/name:material.extensions.emoji.twemoji
        nav:
          - Welcome: index.md
          - Basics:
              - z.md
              - More:
                  - Clocks: a.md
          - Source: https://example.org/
        """);
    fixture.write("docs/index.md", "!!! note\n\n    See [clocks](/a/), 这里不是代码。\n");
    fixture.write("docs/z.md", "---\ntitle: 'Z: last'\ntags: [x]\n---\nText.\n");
    fixture.write("docs/a.md", "# Time\n\nText.\n");
    fixture.write("docs/extra.md", "Text.\n");

    ImportReport report = fixture.run(fixture.notes.resolve(source), ImportOptions.defaults());

    assertThat(report.lessons())
        .extracting(ImportReport.WrittenLesson::title)
        .containsExactly("Welcome", "Z: last", "Clocks", "extra");
    assertThat(report.notices())
        .extracting(notice -> notice.message().key())
        .containsExactlyInAnyOrder("nav.skipped", "nav.unlisted", "nav.unread-keys");
    assertThat(fixture.html("my-docs")).contains("<aside", "href=\"/en/lessons/my-a\"");
    assertThat(fixture.files().values()).anyMatch(text -> text.contains("# tags: [x]"));
  }

  @Test
  void idsAvoidBuiltInOnesAndSurviveReordering() throws Exception {
    ImportOptions options = new ImportOptions(OptionalInt.of(1), Optional.empty(), "hello", false);
    Path file = fixture.write("a.md", "# Fault\n\nx\n\n# 事务\n\nx\n\n# 缓存\n\nx\n");
    ImportFixture other = new ImportFixture(directory.resolve("other"));
    Path reordered = other.write("a.md", "# 缓存\n\ny\n\n# Fault\n\ny\n\n# 事务\n\ny\n");

    List<String> ids = ids(fixture.run(file, options));

    assertThat(ids).doesNotContain("hello-fault").doesNotHaveDuplicates();
    assertThat(ids(other.run(reordered, options))).containsExactlyInAnyOrderElementsOf(ids);
  }

  @ParameterizedTest
  @CsvSource({"UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "GBK,false"})
  void encodingAndLineEndsDoNotChangeTheResult(String charset, boolean hasMark) throws Exception {
    String text = "---\ntitle: 笔记\n---\n# 事务\n\n\t缩进的段落，不是代码。\n\n# 缓存\n\n见[事务](#事务)。\n";
    fixture.run(fixture.write("a.md", text), splitAt(1));
    ImportFixture other = new ImportFixture(directory.resolve("other"));
    String saved = (hasMark ? "\uFEFF" : "") + text.replace("\n", "\r\n");

    other.run(other.write("a.md", saved.getBytes(Charset.forName(charset))), splitAt(1));

    assertThat(other.files()).isEqualTo(fixture.files());
  }

  @Test
  void guessedEncodingIsReported() throws Exception {
    fixture.write("a.md", "# 事务\n\n先把承诺写入磁盘，然后再回答提议者的请求。\n".getBytes(Charset.forName("GBK")));

    assertThat(ImportFixture.notices(fixture.run())).containsExactly("a.md:1 text.encoding");
  }

  @Test
  void existingWorkIsExtendedAndNeverOverwritten() throws Exception {
    Path first = fixture.write("one.md", "# Intro\n\nOld.\n\n# End\n\nOld.\n");
    fixture.run(first, splitAt(1));
    Path outline = fixture.content.resolve("outline.yaml");
    Files.writeString(outline, "# My comment\n" + Files.readString(outline));
    Map<String, String> before = fixture.files();

    assertThatThrownBy(() -> fixture.run(first, splitAt(1)))
        .hasMessageContaining("already has the part 'my-one'");
    assertThat(fixture.files()).isEqualTo(before);

    fixture.run(fixture.write("two.md", "# Intro\n\nNew.\n\n# More\n\nNew.\n"), splitAt(1));
    assertThat(Files.readString(outline)).startsWith(before.remove("outline.yaml"));
    assertThat(fixture.files()).containsAllEntriesOf(before);
    assertThat(fixture.catalogue().lessons()).hasSize(4);
  }

  @ParameterizedTest
  @CsvSource({
    "nowhere.md, there is no file or folder",
    "slides.pdf, is not a Markdown file",
    "empty, contains no Markdown text",
    "binary.md, is not text in a supported encoding",
    "many.md, more than 2000 lessons"
  })
  void badSourceIsNamedAndNothingIsWritten(String source, String message) throws Exception {
    fixture.write("slides.pdf", "%PDF-1.4");
    fixture.write("empty/blank.md", "\n");
    fixture.write("binary.md", new byte[] {1, 2, 3});
    fixture.write(
        "many.md",
        IntStream.rangeClosed(0, NotesImporter.MAX_LESSONS)
            .mapToObj(i -> "# T" + i + "\n")
            .collect(Collectors.joining()));

    assertThatThrownBy(() -> fixture.run(fixture.notes.resolve(source), splitAt(1)))
        .isInstanceOf(ImportException.class)
        .hasMessageContaining(message);
    assertThat(fixture.content).doesNotExist();
  }

  @Test
  void problemsThatCheckFindsAreReportedAtTheirSourceLine() throws Exception {
    Path file = fixture.write("a.md", "# One\n\nText.\n\n# Two\n\nText.\n\n:::sandbox nonsense\n");

    ImportReport report =
        new NotesImporter(fixture.builtIn, splitAt(1)).importInto(file, fixture.content);

    assertThat(report.errorCount()).isZero();
    assertThat(fixture.html("my-two")).contains(":::sandbox nonsense");
    assertThat(notices(report)).containsExactly("a.md:9 check.repaired");
  }

  @Test
  void everyMessageExistsInBothLanguages() {
    String bundle = "dev.faultline.teaching.importer.messages";

    assertThat(ResourceBundle.getBundle(bundle, Locale.CHINESE).keySet())
        .isEqualTo(ResourceBundle.getBundle(bundle, Locale.ENGLISH).keySet());
  }
}
