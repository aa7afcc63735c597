package dev.faultline.teaching.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.content.model.Language;
import dev.faultline.teaching.importer.report.ImportException;
import dev.faultline.teaching.importer.report.ImportReport;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Pages and attachments that look private are imported only on request.
class PrivateNotesTest {
  private final ImportFixture fixture;

  PrivateNotesTest(@TempDir Path directory) throws IOException {
    fixture = new ImportFixture(directory);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '§',
      textBlock =
          """
          z.md ### BEGIN SOLUTION¶SECRET [f](f.txt) ¦ f.txt SECRET → BEGIN SOLUTION
          z.md ```python¶### BEGIN HIDDEN TESTS¶SECRET¶``` → BEGIN HIDDEN TESTS
          z.md {{#include _k.md}} ¦ _k.md ### BEGIN SOLUTION¶SECRET → BEGIN SOLUTION
          z.md <p style="display: none">SECRET</p> → display: none
          z.md ---¶hidden: true¶---¶SECRET → hidden
          z.md SECRET ¦ .gitignore z.md → .gitignore
          """)
  void markedPageIsLeftOutWithTheMarkAsItsReason(String files, String mark) throws Exception {
    fixture.writeAll("a.md Read [the key](z.md). ¦ " + files);

    ImportReport report = fixture.run();

    assertThat(ImportFixture.ids(report)).containsExactly("my-a");
    assertThat(fixture.files().values()).noneMatch(it -> it.contains("SECRET"));
    assertThat(ImportFixture.notices(report))
        .containsExactly("a.md:1 link.private", "z.md:1 file.private");
    assertThat(report.noticeLines(Language.EN).getLast()).contains(mark, "--include-private");
  }

  @Test
  void markedPagesAndAttachmentsAreImportedOnRequest() throws Exception {
    fixture.writeAll("a.md [lab](lab.py) ¦ lab.py # BEGIN SOLUTION ¦ z.md ### BEGIN SOLUTION");

    ImportReport report = fixture.run(fixture.notes, ImportFixture.includingPrivate());

    assertThat(report.pages()).map(ImportReport.Page::mayBePrivate).containsExactly(false, true);
    assertThat(report.assetCount()).isOne();
  }

  @Test
  void attachmentWithASolutionIsNotCopied() throws Exception {
    fixture.writeAll(
        "a.md [lab](lab.ipynb) ¦ lab.ipynb {\"source\": \"### BEGIN SOLUTION SECRET\"}");

    ImportReport report = fixture.run();

    assertThat(fixture.files().values()).noneMatch(it -> it.contains("SECRET"));
    assertThat(ImportFixture.notices(report)).containsExactly("a.md:1 link.private");
    assertThat(report.files().getLast().kind()).isEqualTo("files.private");
  }

  @ParameterizedTest
  @CsvSource({
    "### BEGIN SOLUTION, BEGIN SOLUTION",
    "---¶draft: true¶---¶Z, draft: true",
    "---¶hidden: true¶---¶Z, hidden"
  })
  void singleMarkedNoteIsRefused(String text, String mark) throws Exception {
    Path note = fixture.write("z.md", text.replace('¶', '\n'));

    assertThatThrownBy(() -> fixture.run(note, ImportOptions.defaults()))
        .isInstanceOfSatisfying(
            ImportException.class,
            it -> assertThat(it.text(Language.EN)).contains("z.md", mark, "--include-private"));
    assertThat(fixture.content).doesNotExist();
  }
}
