package dev.faultline.teaching.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Language;
import dev.faultline.teaching.importer.report.ImportReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the report says about each file, and about rules that the import does not know.
class ImportReportTest {
  private final ImportFixture fixture;

  ImportReportTest(@TempDir Path directory) throws IOException {
    fixture = new ImportFixture(directory);
  }

  @Test
  void everySourceFileHasOneOutcome() throws Exception {
    fixture.writeAll(
        "mkdocs.yml exclude_docs: key.md ¦ README.md R ¦ .git/HEAD x ¦ docs/key.md K ¦ docs/e.md ¶");
    fixture.writeAll(
        "docs/a.md [f](f.txt) {{#include i.txt}} ¦ docs/f.txt F ¦ docs/i.txt I ¦ docs/u.txt U ¦ docs/p.rst P");

    ImportReport report = fixture.run();

    assertThat(report.files())
        .extracting(it -> it.file() + it.kind().replace("files.", " "))
        .containsExactly(
            ".git/ hidden",
            "README.md outside",
            "docs/a.md imported",
            "docs/e.md empty",
            "docs/f.txt attached",
            "docs/i.txt included",
            "docs/key.md unpublished",
            "docs/p.rst format",
            "docs/u.txt unused",
            "mkdocs.yml configuration");
    assertThat(report.fileGroups(Language.EN).getFirst().summary())
        .isEqualTo("Imported as lessons (1)");
    assertThat(report.noticeGroups(Language.EN, true)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '§',
      textBlock =
          """
          _quarto.yml project: {type: book} → _quarto.yml:1 unknown.site
          weave.json {"pages": ["docs/a.md"]} → weave.json:1 unknown.site
          weave.toml title = "T"¶skip_pages = ["exam"] → weave.toml:2 unknown.rule
          mkdocs.yml plugins:¶  - file-filter:¶      x: 1 → mkdocs.yml:2 unknown.rule
          docusaurus.config.js export default {docs: {exclude: ['a*']}} → docusaurus.config.js:1 unknown.rule
          hugo.yaml contentDir: docs ¦ config/production/hugo.yaml title: T → config/production/hugo.yaml:1 unknown.site
          book/_toc.yml root: b ¦ book/b.md B → docs/a.md:1 unknown.page-outside
          .gitignore keys/ ¦ keys/b.md B → keys/b.md:1 unknown.page
          z.md ---¶hidden: true¶---¶Z → z.md:1 unknown.page
          z.md ::: {.content-hidden}¶Z¶::: → z.md:1 unknown.text
          z.md [Lab](l.ipynb) ¦ l.ipynb {} → z.md:1 unknown.attachment
          """)
  void unknownRuleComesFirst(String files, String caution) throws Exception {
    fixture.writeAll("docs/a.md ![](gone.png) ¦ package.json {\"private\": true} ¦ " + files);

    ImportReport report = fixture.run(fixture.notes, ImportFixture.includingPrivate());

    assertThat(ImportFixture.notices(report))
        .filteredOn(it -> it.contains("unknown."))
        .containsExactly(caution);
    assertThat(report.noticeLines(Language.EN).getFirst())
        .startsWith(caution.replaceFirst(" .*", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      textBlock =
          """
          ![](gone.png) → image.missing
          ![](old/x.png) ¦ b/x.png 1 ¦ c/x.png 2 → link.ambiguous
          ![](.assets/x.png) ¦ .assets/x.png 1 → link.hidden
          [code](src/) ¦ src/A.java 1 → link.folder
          [get](ftp://example.org/a.zip) → link.scheme
          ![](data:image/bmp;base64,AAAA) → link.bad-data
          """)
  void droppedLinkHasItsTrueReason(String files, String reason) throws Exception {
    fixture.writeAll("a.md " + files);

    assertThat(ImportFixture.notices(fixture.run())).containsExactly("a.md:1 " + reason);
  }

  @Test
  void repeatedNoticesAreOneGroupAfterTheRareOnes() throws Exception {
    fixture.writeAll(
        "a.md ![](1.png) ![](2.png)¶![](3.png) ¦ b.md ![](4.png)¶![](5.png) ¦ c.md [x](y)");

    List<ImportReport.Group> groups = fixture.run().noticeGroups(Language.EN, false);

    assertThat(groups).extracting(it -> it.details().size()).containsExactly(0, 5);
    assertThat(groups.getLast().places()).containsExactly("a.md:1,2", "b.md:1,2");
  }
}
