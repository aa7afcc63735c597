package dev.faultline.teaching.importer;

import static dev.faultline.teaching.importer.ImportFixture.notices;
import static dev.faultline.teaching.importer.ImportFixture.png;
import static dev.faultline.teaching.importer.ImportFixture.splitAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.teaching.importer.report.ImportReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkRewriterTest {
  @TempDir private Path directory;
  private ImportFixture fixture;

  @BeforeEach
  void createFixture() throws Exception {
    fixture = new ImportFixture(directory);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "[x](sub/Fault%20Model.md); my-fault-model",
        "[x](<sub/Fault Model.md#crash-stop> \"title\"); my-fault-model#crash-stop",
        "[x](sub/Fault Model.md#crash-stop-1); my-fault-model#crash-stop-",
        "[x](sub/fault model#%E5%88%86%E5%8C%BA); my-fault-model#s-",
        "[x](sub/Fault%20Model.md#Old_Name); my-fault-model#old-name",
        "[x](sub/); my-sub",
        "[x][model]; my-fault-model#crash-stop",
        "<a href=\"sub/README.md\">x</a>; my-sub",
        "[[Fault Model#Crash-stop|x]]; my-fault-model#crash-stop",
        "[[Fault Model#^block1|x]]; my-fault-model#s-"
      })
  void linkToAnotherNoteLeadsToItsLesson(String link, String target) throws Exception {
    fixture.write("a.md", link + "\n\n[model]: sub/Fault%20Model.md#crash-stop\n");
    fixture.write("sub/README.md", "Text.\n");
    fixture.write(
        "sub/Fault Model.md",
        "# Faults\n\n## Crash-stop\n\n## Crash-stop\n\n## 分区\n\nText ^block1\n\n## New { #Old_Name }\n");

    assertThat(notices(fixture.run())).noneMatch(notice -> notice.startsWith("a.md"));
    assertThat(fixture.html("my-a")).contains("href=\"/en/lessons/" + target, ">x</a>");
  }

  @Test
  void footnotesAndReferencesFollowTheLessonsThatUseThem() throws Exception {
    fixture.write("p.png", png(1));
    Path file =
        fixture.write(
            "a.md",
            """
            # One
            First[^a], undefined[^none].
            ## Detail
            # Two
            Second[^a] and [the site][Site].
            # Three
            Third.

            [^a]: See [detail](#detail) and [site].

                ![picture](p.png)

            [^spare]: Never used.

            [site]: https://example.org/
            """);

    ImportReport report = fixture.run(file, splitAt(1));

    assertThat(List.of(fixture.html("my-one"), fixture.html("my-two")))
        .allSatisfy(html ->
            assertThat(html)
                .contains("id=\"fn-1\"", "https://example.org/", "my-one#detail", "<img"));
    assertThat(fixture.html("my-three")).contains("Never used.").doesNotContain("See");
    assertThat(notices(report)).containsExactly("a.md:2 check.warning", "a.md:13 footnote.unused");
  }

  @Test
  void imagesAndAttachmentsAreCopiedInEveryNotation() throws Exception {
    fixture.write("a.assets/图 1.png", png(1));
    fixture.write("other/图 1.png", png(2));
    fixture.write("other/moved.png", png(3));
    fixture.write("other/paper.pdf", "%PDF-1.4\n");
    fixture.write(
        "a.md",
        """
        ![one](a.assets\\图 1.png) ![[other/图 1.png|300]] [![](a.assets/图%%201.png)](other/paper.pdf)
        <img src="C:\\Users\\me\\moved.png" style="zoom:50%%;" /> ![](data:image/png;base64,%s)
        `![code](other/paper.pdf)`
        """
            .formatted(Base64.getEncoder().encodeToString(png(4))));

    ImportReport report = fixture.run();

    assertThat(report.assetCount()).isEqualTo(5);
    assertThat(notices(report)).containsExactly("a.md:2 link.relocated");
    assertThat(fixture.html("my-a").split("<img ", -1)).hasSize(6);
    assertThat(fixture.html("my-a")).contains("width=\"300\"", "![code](other/paper.pdf)");
  }

  @Test
  void deadImagesAndLinksAreReportedAndNotPrinted() throws Exception {
    fixture.write(
        "a.md",
        """
        ![image-1](C:\\Users\\me\\AppData\\image-1.png) after **it**

        - <img src="/Volumes/Old/Library/Application Support/image-2.png" />
        - [kept](gone.md), [[Gone|also kept]], ![[image-3.png]], [top](#gone)
        """);

    ImportReport report = fixture.run();

    assertThat(fixture.html("my-a"))
        .contains("after <strong>it</strong>", "kept, also kept")
        .doesNotContain("image-", "Users", "gone", "Gone");
    assertThat(notices(report))
        .containsExactlyInAnyOrder(
            "a.md:1 image.missing",
            "a.md:3 image.missing",
            "a.md:4 link.missing",
            "a.md:4 link.missing",
            "a.md:4 image.missing",
            "a.md:4 link.no-heading");
  }

  @Test
  void nothingIsCopiedFromOutsideFromHiddenFoldersOrForPrivateComments() throws Exception {
    Path outside = Files.write(directory.resolve("outside.png"), png(1));
    fixture.write(".hidden/h.png", png(1));
    fixture.write("answers.png", png(1));
    Files.createSymbolicLink(fixture.notes.resolve("link.png"), outside);
    Files.createSymbolicLink(fixture.notes.resolve("up"), directory);
    fixture.write(
        "a.md",
        "![](../outside.png) ![](%s) ![](link.png) ![](up/outside.png) ![](.hidden/h.png)\n"
                .formatted(outside)
            + "%% ![[answers.png]] %%\n");

    ImportReport report = fixture.run();

    assertThat(notices(report))
        .hasSize(5)
        .containsOnly("a.md:1 image.missing", "a.md:1 link.hidden");
    assertThat(fixture.files().keySet()).noneMatch(name -> name.endsWith(".png"));
  }
}
