package dev.faultline.teaching.importer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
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
import org.junit.jupiter.params.provider.ValueSource;

/// Notes that use no extension keep their meaning.
class OrdinaryMarkdownTest {
  private final ImportFixture fixture;

  OrdinaryMarkdownTest(@TempDir Path directory) throws IOException {
    fixture = new ImportFixture(directory);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '§',
      textBlock =
          """
          a.md A [[1]][paper], [[2]](https://a.org/2).¶¶[paper]: https://a.org/1 → org/1">[1]</a>…org/2">[2]</a>
          a.md A [[1]].¶¶[1]: https://a.org/1 → [<a…>1</a>]
          a.md One¶# Title¶Two → One</p>…<p>Two
          a.md [l]: https://a.org/1¶¶[l]: https://a.org/2¶¶[l] → org/1">l
          a.md [l]: https://a.org/1¶Title¶===¶[l] → org/1">l
          a.md [v](//v.org/p?id=1) [r] <a href='//h.org'>h</a>¶¶[r]: //r.org → "https://v.org/p?id…"https://r.org"…"https://h.org"
          a.md <div><a href="https://a.org" title="[t](u)">t</a> f[i](x) <code>[c](d)</code> [1][2]</div> → f[i](x) <code>[c](d)</code> [1][2]
          a.md :::{note}¶N¶:::¶¶:::{proof:theorem} Safety¶One leader.¶:::¶¶:::{proof}¶By quorums.¶:::¶¶:::{tab} Java¶In Java.¶::: → Theorem: Safety…One leader.…Proof…By quorums.…Java…In Java.
          SUMMARY.md * [A](a.md) ¦ a.md Sends $$n^2$$ or $$2n$$, `$$c$$`.¶¶$$m$$ → "math">n^2…"math">2n…$$c$$…math-display
          """)
  void meaningIsKeptWithoutANotice(String files, String html) throws Exception {
    fixture.writeAll(files);

    assertThat(fixture.run().notices()).isEmpty();
    assertThat(fixture.html("my-a")).containsSubsequence(html.split("…"));
  }

  @Test
  void hostedImageIsReplacedByTheFileOfItsName() throws Exception {
    for (String name : List.of("pics/复制.png", "docs/pics/复制.png", "one/x.png", "_drafts/key.png")) {
      fixture.write(name, ImportFixture.png(1));
    }
    fixture.write("two/x.png", ImportFixture.png(2));
    fixture.write(
        "a.md",
        """
        <div align="center"> <img src="https://pictures.example.org/复制.png" width="400px"> </div>

        ![A](https://pictures.example.org/%E5%A4%8D%E5%88%B6.png?raw=true)

        ![B](https://pictures.example.org/x.png)

        ![C](https://pictures.example.org/key.png)

        ![D](https://pictures.example.org/two/x.png)
        """);

    ImportReport report = fixture.run();

    assertThat(ImportFixture.notices(report))
        .containsExactly(
            "a.md:1 image.hosted",
            "a.md:3 image.hosted",
            "a.md:5 check.warning",
            "a.md:7 check.warning",
            "a.md:9 image.hosted");
    assertThat(fixture.html("my-a").split("<img ", -1)).hasSize(4);
    assertThat(report.assetCount()).isEqualTo(2);
  }

  @Test
  void spaceInsideBoldMarksIsMovedOut() throws Exception {
    String untouched = "2 ** 3 ** 4, f(**args and **kwargs), `**a **`, **甲**，或 **乙** 与 **丙**";
    fixture.write("a.md", "**注意： **超时不等于失败。\n\n**Note: **late\n\n** 重点 **在此\n\n" + untouched);

    ImportReport report = fixture.run();

    assertThat(fixture.html("my-a"))
        .contains(
            "<strong>注意：</strong> 超时", "<strong>Note:</strong> late", "<strong>重点</strong> 在此");
    assertThat(fixture.files().values())
        .anyMatch(it -> new String(it.getBytes(ISO_8859_1), UTF_8).contains(untouched));
    assertThat(ImportFixture.notices(report))
        .containsExactly("a.md:1 text.bold", "a.md:3 text.bold", "a.md:5 text.bold");
  }

  @Test
  void imageAndPlayerWithoutASchemeAreOnAnotherSite() throws Exception {
    fixture.writeAll(
        ".vitepress/config.js x = { sidebar: ['a'] } ¦ a.md ![I](//i.org/a.png)¶¶<iframe src=\"//v.org/1\"></iframe>");

    assertThat(ImportFixture.notices(fixture.run())).noneMatch(it -> it.endsWith("missing"));
    assertThat(fixture.html("my-a"))
        .contains("href=\"https://i.org/a.png\"", "href=\"https://v.org/1\"");
  }

  @Test
  void markdownLinkInsideAnHtmlBlockBecomesALink() throws Exception {
    fixture.write("i.png", ImportFixture.png(1));
    fixture.writeAll(
        "b.md B ¦ a.md <dl>¶<dt>[Lag](https://a.org/lag)</dt>¶<dd>[![I](i.png)](b.md)¶[R][r]</dd>¶</dl>¶¶[r]: https://a.org/r");

    assertThat(ImportFixture.notices(fixture.run()))
        .containsOnly("a.md:2 link.in-html", "a.md:3 link.in-html", "a.md:4 link.in-html");
    assertThat(fixture.html("my-a"))
        .containsSubsequence(
            "org/lag\"", ">Lag</a>", "/my-b\"", "<img", "i.png", "org/r\"", ">R</a>");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8, 27})
  void strayControlCharacterIsRemoved(int character) throws Exception {
    fixture.writeAll(
        "README.md [T](a.md) ¦ a.md # Expiry¶¶It ex" + Character.toString(character) + "pires.");

    assertThat(ImportFixture.notices(fixture.run())).containsExactly("a.md:3 text.control");
    assertThat(fixture.html("my-a")).contains("It expires.");
  }

  @Test
  void titleLosesOnlyItsMarkup() throws Exception {
    fixture.writeAll("a.md # An *old* \\*log\\* &amp; `a\\_b` [link](https://a.org)");

    assertThat(fixture.run().lessons().getFirst().title()).isEqualTo("An old *log* & a\\_b link");
  }

  @Test
  void textAboveTheTitleJoinsTheFirstLesson() throws Exception {
    fixture.writeAll(
        "README.md [Forum](https://a.org)¶¶# Queues¶Welcome.¶## Producers¶A¶## Consumers¶B");

    assertThat(ImportFixture.ids(fixture.run(fixture.notes, ImportFixture.splitAt(2))))
        .containsExactly("my-queues", "my-producers", "my-consumers");
    assertThat(fixture.files().get("outline.yaml")).containsOnlyOnce("lessons:");
    assertThat(fixture.html("my-queues")).contains("Forum");
  }

  @Test
  void translationsDoNotChooseTheLanguageOfTheReport() throws Exception {
    fixture.writeAll("README.md A queue. ¦ README-ja.md 待ち行列はメッセージを保存します。");
    fixture.writeAll("README-zh.md 队列 ¦ README.zh-TW.md 佇列 ¦ README_cn.md 队列");

    ImportReport report = fixture.run();

    assertThat(report.language()).isEqualTo(Language.EN);
    assertThat(ImportFixture.notices(report)).containsExactly("README-ja.md:1 file.language");
    assertThat(fixture.files().keySet()).anyMatch(it -> it.endsWith("-ja/lesson.en.md"));
  }
}
