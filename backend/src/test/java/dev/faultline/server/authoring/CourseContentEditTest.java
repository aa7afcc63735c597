package dev.faultline.server.authoring;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentException;
import dev.faultline.content.ContentFolders;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.cache.DiskCache;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.WithServer;
import dev.faultline.teaching.authoring.store.ContentTree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Saving, uploading, downloading and restoring a course's files.
@Tag("integration")
class CourseContentEditTest extends WithServer {

  @Test
  void saveOnAnOutdatedFileIsRefused() {
    TestAuthor author = TestAuthor.withLesson(server);
    String base = author.draft().hashAt(TestAuthor.TEXT);
    author.edit(TestAuthor.TEXT, text -> text + "First.\n");

    EntityExchangeResult<String> second = author.save(TestAuthor.TEXT, base, "# Second");

    assertThat(second.getStatus().value()).isEqualTo(409);
    assertThat(author.text(TestAuthor.TEXT)).endsWith("First.\n");
  }

  @Test
  void errorIsReportedOnItsLineAndHidesOnlyItsLesson() {
    TestAuthor author = TestAuthor.withLesson(server);
    author.post("/lessons", "title", "重试", "written", "zh");

    String response =
        author
            .save(
                TestAuthor.TEXT,
                author.draft().hashAt(TestAuthor.TEXT),
                "# A\n\n:::exercise call\n\n:::nonsense\n")
            .getResponseBody();

    assertThat(response).contains("\"line\":5", "nonsense");
    assertThat(author.content().catalogue().lessons())
        .singleElement()
        .satisfies(it -> assertThat(it.id()).startsWith("my-lesson--"));
  }

  @Test
  void downloadIsAContentFolderAndUploadsUnchanged(@TempDir Path folder)
      throws IOException, ContentException {
    TestAuthor author = TestAuthor.withLesson(server);
    TestAuthor nextTerm = new TestAuthor(server, TestCourse.create(server));
    byte[] zip = author.download();

    assertThat(nextTerm.send("/upload?name=a.zip", zip).getStatus().value()).isEqualTo(200);
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Files.createDirectories(folder.resolve(entry.getName()).resolveSibling(""));
        Files.copy(in, folder.resolve(entry.getName()));
      }
    }

    assertThat(nextTerm.download()).isEqualTo(zip);
    assertThat(
            CourseCatalogue.load(ContentFolders.of(TestServer.CONTENT, folder), DiskCache.shared())
                .exercise("my-retries/call"))
        .isPresent();
  }

  @Test
  void notesAreImportedBesideTheLessons() throws IOException {
    TestAuthor author = TestAuthor.withLesson(server);

    EntityExchangeResult<String> zipped =
        author.send(
            "/upload?name=week.zip",
            zip(
                Map.of(
                    "a.md",
                    "# Leases\n\n[b](b.md) ![](gone.png)",
                    "b.md",
                    "# Clocks\n\n:::sandbox nonsense",
                    ".git/HEAD",
                    "x")));
    author.send("/upload?name=logs.md", "# Logs\n\nText.".getBytes(StandardCharsets.UTF_8));
    EntityExchangeResult<String> again =
        author.send("/upload?name=logs.md", "# Logs\n\nText.".getBytes(StandardCharsets.UTF_8));

    assertThat(zipped.getResponseBody()).contains("a.md:3", "gone.png", "b.md:3");
    assertThat(again.getStatus().value()).isEqualTo(400);
    assertThat(again.getResponseBody()).doesNotContain("faultline-course-");
    assertThat(author.content().errors()).isEmpty();
    assertThat(author.browser().body(author.base()))
        .has(mainText("Retries", "Leases", "Clocks", "Logs"));
  }

  @Test
  void unpublishedFilesOfAnUploadedSiteAreNotStored() throws IOException {
    TestAuthor author = new TestAuthor(server, TestCourse.create(server));
    Map<String, String> site =
        Map.of(
            "site/_config.yml",
            "exclude: [keys]",
            "site/locks.md",
            "[Key](/keys/a.txt){% comment %}7{% endcomment %}",
            "site/keys/a.txt",
            "7",
            "site/keys/b.md",
            "7");

    String notices = author.send("/upload?name=site.zip", zip(site)).getResponseBody();

    assertThat(notices)
        .contains("exclude: keys", "neither copied nor linked", "comment was removed");
    assertThat(author.draft().files())
        .containsOnlyKeys("outline.yaml", "lessons/1-my-site/01-my-locks/lesson.en.md");
  }

  @Test
  void onlyTheConfirmedPagesOfAZipAreStored() throws IOException {
    TestAuthor author = new TestAuthor(server, TestCourse.create(server));
    byte[] notes =
        zip(
            Map.of(
                ".gitignore",
                "key.md",
                "a.md",
                "[Key](key.md)",
                "key.md",
                "[f](f.txt) {{#include _b.md}}",
                "_b.md",
                "7",
                "f.txt",
                "7"));

    String list = author.send("/upload?name=w.zip&pages=list", notes).getResponseBody();
    assertThat(list).contains("'.gitignore' may mark", "\"mayBePrivate\":true");
    assertThat(author.draft().files()).isEmpty();
    author.send("/upload?name=w.zip&pages=10", notes);
    author.check();

    assertThat(author.draft().files())
        .containsOnlyKeys("outline.yaml", "lessons/1-my-w/01-my-a/lesson.en.md");
    assertThat(author.browser().body(author.base() + "/publish"))
        .has(mainText("for the first time (1)"));
  }

  @Test
  void importsBookWithSidebarImagesAndUnusualFileNames() throws IOException {
    TestAuthor author = new TestAuthor(server, TestCourse.create(server));
    Map<String, String> book =
        Map.of(
            ".vuepress/config.js",
            "module.exports = { sidebar: [['/z: last', 'First'], '/What is a quorum?'] }",
            ".vuepress/public/ring.gif",
            "GIF89a",
            "z: last.md",
            "# Rings\n\n![](/ring.gif) [code](Big.java)",
            "Big.java",
            "x".repeat(300_000),
            "What is a quorum?.md",
            "# Quorums",
            "n".repeat(300) + ".mdx",
            "# Long");

    String notices = author.send("/upload?name=book.zip", zip(book)).getResponseBody();

    assertThat(notices).contains("'Big.java' is too large");
    assertThat(author.content().problems()).isEmpty();
    assertThat(author.browser().body(author.base()))
        .containsSubsequence(">First<", ">Quorums<", ">Long<");
    assertThat(author.draft().files().keySet()).anyMatch(path -> path.endsWith("assets/ring.gif"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"../a.md", "/a.md", "a/../../a.md", "b.md/a.md"})
  void badPathInAZipOfNotesIsRefused(String path) throws IOException {
    TestAuthor author = new TestAuthor(server, TestCourse.create(server));

    EntityExchangeResult<String> response =
        author.send("/upload?name=a.zip", zip(Map.of("b.md", "x", path, "x")));

    assertThat(response.getStatus().value()).isEqualTo(400);
    assertThat(author.draft()).isEqualTo(ContentTree.EMPTY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../a.md",
        "/a.md",
        "lessons/../../a.md",
        "C:/a.md",
        "a\nb.md",
        "OUTLINE.yaml",
        "outline.yaml/a.md"
      })
  void badPathInAZipIsRefused(String path) throws IOException {
    TestAuthor author = TestAuthor.withLesson(server);
    ContentTree before = author.draft();

    EntityExchangeResult<String> response =
        author.send(
            "/upload?name=a.zip&tree=" + before.hash(),
            zip(Map.of("outline.yaml", "parts:", path, "x")));

    assertThat(response.getStatus().value()).isEqualTo(400);
    assertThat(author.draft()).isEqualTo(before);
  }

  @Test
  void sizesAndTypesAreBounded() throws IOException {
    TestAuthor author = TestAuthor.withLesson(server);
    ContentTree before = author.draft();
    String image = "/image?file=" + TestAuthor.TEXT + "&type=";

    assertThat(
            author
                .send("/upload?name=a.zip", zip(Map.of("a.md", "x".repeat(21 << 20))))
                .getResponseBody())
        .contains("20 MiB");
    assertThat(author.save("a.md", "", "x".repeat(300_000)).getResponseBody()).contains("256 KiB");
    assertThat(author.send("/upload?name=a.zip", new byte[] {1, 2}).getResponseBody())
        .contains("damaged");
    assertThat(author.send("/upload?name=a.docx", new byte[1]).getResponseBody())
        .contains("neither");
    assertThat(author.send(image + "text/html", new byte[1]).getResponseBody()).contains("Use PNG");
    assertThat(author.draft()).isEqualTo(before);
    assertThat(author.send(image + "image/png", new byte[2 << 20]).getResponseBody())
        .contains("assets/image-");
  }

  @Test
  void deletedLessonIsComparedAndRestored() {
    TestAuthor author = TestAuthor.withLesson(server);
    author.publish();
    author.edit(TestAuthor.TEXT, text -> text.replace("# Retries", "# Retries <b>again</b>"));
    ContentTree before = author.draft();

    author.delete(TestAuthor.TEXT);
    assertThat(author.draft()).isEqualTo(ContentTree.EMPTY);
    assertThat(author.browser().body(author.base() + "/versions?from=2&to=3"))
        .contains("− # Retries<", "+ # Retries &lt;b&gt;again");
    author.post("/restore?version=3&tree=" + author.draft().hash());

    assertThat(author.draft()).isEqualTo(before);
    assertThat(author.text(TestAuthor.TEXT)).contains("again");
  }

  @Test
  void wrongSolutionsAndExercisesAreAddedAndDeletedWithTheirReferences() {
    TestAuthor author = TestAuthor.withLesson(server);
    String call = TestAuthor.FOLDER + "/call/";

    author.post("/wrong", "file", call + "Starter.java", "name", "Lazy", "property", "answered");
    assertThat(author.content().catalogue().exercises().getFirst().wrong()).hasSize(2);
    author.edit(
        call + "exercise.yaml",
        it -> it.replace("Lazy: answered", "Lazy:\n    breaks: answered\n    stage: 1"));
    assertThat(author.content().catalogue().exercises().getFirst().wrong().getFirst().stage())
        .hasValue(1);
    author.delete(call + "wrong/Lazy.java");
    assertThat(author.content().catalogue().exercises().getFirst().wrong()).hasSize(1);
    author.delete(call + "exercise.yaml");

    assertThat(author.content().problems()).isEmpty();
    assertThat(author.draft().files()).containsOnlyKeys("outline.yaml", TestAuthor.TEXT);
  }

  @Test
  void uploadRestoreAndDeletionFromAnOutdatedPageAreRefused() {
    TestAuthor author = TestAuthor.withLesson(server);
    author.publish();
    byte[] zip = author.download();
    ContentTree shown = author.draft();
    String text = TestAuthor.TEXT;
    String starter = TestAuthor.FOLDER + "/call/Starter.java";
    assertThat(author.browser().body(author.base())).contains("data-tree=\"" + shown.hash());
    assertThat(author.browser().body(author.base() + "/versions"))
        .contains("1&amp;tree=" + shown.hash());
    assertThat(author.browser().body(author.base() + "/edit?file=" + text))
        .contains(shown.siblingsHash(text));
    author.edit(starter, it -> it + "// A colleague's work.\n");
    ContentTree edited = author.draft();

    assertThat(author.send("/upload?name=a.zip&tree=" + shown.hash(), zip).getStatus().value())
        .isEqualTo(409);
    assertThat(author.post("/restore?version=1&tree=" + shown.hash())).isEqualTo(409);
    for (String path : List.of(text, starter)) {
      assertThat(
              author.post(
                  "/deletion",
                  "file",
                  path,
                  "base",
                  shown.hashAt(path),
                  "beside",
                  shown.siblingsHash(path)))
          .isEqualTo(409);
    }
    assertThat(author.draft()).isEqualTo(edited);
    assertThat(author.send("/upload?name=a.zip&tree=" + edited.hash(), zip).getResponseBody())
        .contains("\"replaced\":[\"" + starter + "\"]");
  }

  @Test
  void hiddenFilesDoNotCountTowardsTheSize() throws IOException {
    TestAuthor author = new TestAuthor(server, TestCourse.create(server));

    author.send(
        "/upload?name=a.zip",
        zip(Map.of("outline.yaml", "parts:", ".git/pack", "x".repeat(21 << 20))));

    assertThat(author.draft().files()).containsOnlyKeys("outline.yaml");
  }

  @Test
  void repeatedStrategiesAreBounded() {
    TestAuthor author = TestAuthor.withLesson(server);
    String call = TestAuthor.FOLDER + "/call/";
    author.edit(
        call + "right/Big.java",
        _ -> author.text(call + "Reference.java") + "// padding\n".repeat(20_000));

    author.edit(
        call + "exercise.yaml",
        text ->
            text.replaceAll("(?m)^right:.*\n( .*\n)*", "")
                + "\nright: ["
                + "Big, ".repeat(50)
                + "Big]\n");

    assertThat(author.content().errors())
        .anySatisfy(it -> assertThat(it.toString()).contains("8 MiB"));
    assertThat(author.content().catalogue().lessons()).isEmpty();
  }

  @Test
  void figuresAreBounded() {
    TestAuthor author = TestAuthor.withLesson(server);

    author.edit(
        TestAuthor.TEXT,
        text -> text + "\n:::trace a \"A.\"\nrun: engine=remote preset=calm\n:::\n".repeat(501));

    assertThat(author.content().errors())
        .anySatisfy(it -> assertThat(it.toString()).contains("500 figures"));
  }

  @Test
  void largeCoursesEvictTheOldestCheckout() throws IOException {
    String big = "x".repeat(6 << 20);
    byte[] zip = zip(Map.of("a.txt", big, "b.txt", big, "c.txt", big, "outline.yaml", "parts:"));
    TestAuthor first = TestAuthor.withLesson(server);
    CourseCatalogue catalogue = first.content().catalogue();
    Path folder = catalogue.folderOf(catalogue.exercises().getFirst());
    assertThat(folder).exists();

    for (int i = 0; i < 3; i++) {
      TestAuthor other = new TestAuthor(server, TestCourse.create(server));
      assertThat(other.send("/upload?name=a.zip", zip).getStatus().value()).isEqualTo(200);
      other.content();
    }

    assertThat(folder).doesNotExist();
    assertThat(first.content().catalogue().lessons()).hasSize(1);
  }

  private static byte[] zip(Map<String, String> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return bytes.toByteArray();
  }
}
