package dev.faultline.server.authoring;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.CustomExercise;
import dev.faultline.grader.verify.Dialect;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.WithServer;
import dev.faultline.sim.Engines;
import dev.faultline.teaching.authoring.check.CheckFinding;
import dev.faultline.teaching.authoring.store.ContentTree;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An instructor creates, changes, checks and copies a custom exercise.
@Tag("integration")
class CourseCustomExerciseEditTest extends WithServer {

  private static final String FOLDER = TestAuthor.FOLDER + "/sum/";
  private static final String YAML = FOLDER + "exercise.yaml";

  @Test
  void invalidNamesChangeNothing() {
    TestAuthor author = withExercise();
    ContentTree before = author.draft();

    for (String name : List.of("sum", "runs", "a--b", "../a", "Sum")) {
      assertThat(insert(author, name)).as(name).isEqualTo(400);
    }
    for (String name : List.of("", "Spec.java", "api/Counter", "api/../A", "NeverSyncs")) {
      assertThat(author.post("/source", "file", YAML, "name", name)).as(name).isEqualTo(400);
      assertThat(author.post("/rename", "file", FOLDER + "api/Counter.java", "name", name))
          .as(name)
          .isEqualTo(400);
    }

    assertThat(author.draft()).isEqualTo(before);
  }

  @Test
  void viewCanBeAddedOnce() {
    TestAuthor author = withExercise();

    author.post("/source", "file", YAML, "name", "view/log.yaml");

    assertThat(author.text(FOLDER + "view/log.yaml")).contains("rules:");
    assertThat(author.content().problems()).isEmpty();
    assertThat(author.post("/source", "file", YAML, "name", "view/log.yaml")).isEqualTo(400);
  }

  @Test
  void apiTypesCanBeAddedAndRenamed() {
    TestAuthor author = withExercise();

    author.post("/source", "file", YAML, "name", "api/Token.java");
    author.post("/rename", "file", FOLDER + "api/Counter.java", "name", "Adder");

    assertThat(author.draft().below(FOLDER + "api"))
        .containsExactly(FOLDER + "api/Adder.java", FOLDER + "api/Token.java");
    assertThat(author.content().problems()).isEmpty();
  }

  @Test
  void wrongSolutionsCanBeReplacedWhileTheTaskHasErrors() {
    TestAuthor author = withExercise();
    author.edit(
        YAML,
        it ->
            it.replace("id: lossy", "id: gone")
                .replaceFirst("(?s)wrong:.*right:", "wrong: {}\nright:"));
    String empty = author.text(YAML);

    author.post("/wrong", "file", YAML, "name", "Lazy", "property", "answered");
    author.post("/rename", "file", FOLDER + "wrong/Lazy.java", "name", "Idle");
    assertThat(author.text(YAML)).contains("wrong:\n  Idle: answered\nright:");
    author.delete(FOLDER + "wrong/Idle.java");

    assertThat(author.text(YAML)).isEqualTo(empty);
  }

  @Test
  void panelOfAPrivateReferenceIsAWarning() {
    TestAuthor author = withExercise();
    author.edit(TestAuthor.TEXT, it -> it + "\n:::sandbox engine=./sum preset=calm\n");
    assertThat(author.browser().body(author.base() + "/publish"))
        .doesNotContain("remove the panel");

    author.edit(YAML, it -> it.replace("solutions: true", "solutions: false"));

    assertThat(author.browser().body(author.base() + "/publish")).has(mainText("remove the panel"));
  }

  @Test
  void warningsAreKeptButDoNotPreventPublishing() {
    TestAuthor author = withExercise();
    author.edit(YAML, it -> it.replace("breaks: answered", "breaks: counted-once"));

    List<CheckFinding> findings = author.check().steps().getLast().findings();

    assertThat(findings).anyMatch(it -> it.file().equals(YAML) && it.text().contains("answered"));
    assertThat(author.check().steps().getLast().findings()).isEqualTo(findings);
    assertThat(author.browser().body(author.base() + "/publish")).contains("Reference.java#L");
    assertThat(
            author.browser().body(author.base() + "/diagnostics?file=" + FOLDER + "Reference.java"))
        .contains("\"warning\":true");
    author.publish();
  }

  @Test
  void changedSpecIsCheckedAgainWithoutAffectingThePublication() {
    TestAuthor author = withExercise();
    author.publish();
    String key = author.check().steps().getLast().key();
    author.browser().body("/en/exercises/" + author.published() + "/sum");
    String engine = CustomExercise.engineName(author.published() + "/sum", Dialect.STRATEGY);
    int version = Engines.named(engine).version();

    author.edit(FOLDER + "Spec.java", it -> it.replace("100", "50"));

    assertThat(author.check().steps().getLast().key()).isNotEqualTo(key);
    assertThat(Engines.named(engine).version()).isPositive().isEqualTo(version);
  }

  @Test
  void exerciseSurvivesExportAndCourseCopy() {
    TestAuthor author = withExercise();
    author.publish();
    TestAuthor other = new TestAuthor(server, TestCourse.create(server));

    other.send("/upload?name=a.zip", author.download());
    String copy =
        String.valueOf(
            author
                .browser()
                .post(
                    "/en/courses/" + author.id() + "/copy",
                    "title",
                    "Next",
                    "firstDay",
                    "2100-01-01")
                .getResponseHeaders()
                .getLocation());

    assertThat(other.draft()).isEqualTo(author.draft());
    assertThat(other.content().problems()).isEmpty();
    String lesson =
        ContentNamespace.published(UUID.fromString(copy.split("[/?]", -1)[3]))
            .qualify("my-retries");
    assertThat(author.browser().body("/en/exercises/" + lesson + "/sum"))
        .has(mainText("MyCounter"));
  }

  private static TestAuthor withExercise() {
    TestAuthor author = TestAuthor.withLesson(server);
    assertThat(insert(author, "sum")).isEqualTo(200);
    author.edit(TestAuthor.TEXT, it -> it + "\n:::exercise sum\n");
    return author;
  }

  private static int insert(TestAuthor author, String name) {
    return author
        .send("/exercise?template=service&file=" + TestAuthor.TEXT + "&name=" + name, new byte[0])
        .getStatus()
        .value();
  }

  @Test
  void successorInheritsAReferenceOfSeveralFilesAndSurvivesExport() {
    TestAuthor author = withExercise();
    String next = TestAuthor.FOLDER + "/next/";
    TestAuthor other = new TestAuthor(server, TestCourse.create(server));

    assertThat(author.browser().body(author.base() + "/edit?file=" + TestAuthor.TEXT))
        .contains("value=\"my-retries/sum\"");
    author.send("/exercise?template=my-retries/sum&name=next&file=" + TestAuthor.TEXT, new byte[0]);
    author.edit(TestAuthor.TEXT, it -> it + "\n:::exercise next\n");
    author.post("/source", "file", YAML, "name", "Reference/Log");
    author.post("/source", "file", next + "exercise.yaml", "name", "Reference/MyCounter");
    author.post("/wrong", "file", next + "exercise.yaml", "name", "Lazy", "property", "answered");
    other.send("/upload?name=a.zip", author.download());

    assertThat(other.draft().below(TestAuthor.FOLDER + "/next"))
        .map(it -> it.substring(next.length()))
        .containsExactly(
            "Reference/MyCounter.java",
            "exercise.yaml",
            "wrong/Lazy/Log.java",
            "wrong/Lazy/MyCounter.java");
    assertThat(other.content().problems()).isEmpty();
    assertThat(other.content().catalogue().exercises().getLast().custom().orElseThrow().follows())
        .contains(ContentNamespace.draft(other.id()).qualify("my-retries") + "/sum");

    author.delete(next + "wrong/Lazy/Log.java");
    assertThat(author.text(next + "exercise.yaml")).contains("Lazy");
    author.delete(next + "wrong/Lazy/MyCounter.java");
    assertThat(author.text(next + "exercise.yaml")).doesNotContain("Lazy");
  }
}
