package dev.faultline.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.web.content.ContentSnapshotHolder;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Checking and publishing a draft.
class CourseContentPublishTest {

  private static final String TASK = TestAuthor.FOLDER + "/call/exercise.yaml";

  @Test
  void onlyADraftThatPassedItsCheckIsPublished(@TempDir Path data) {
    ScriptedGrader grader = ScriptedGrader.willing();
    try (TestServer server = TestServer.start(data, grader)) {
      TestAuthor author = TestAuthor.withLesson(server);
      String passed = author.check().id().toString();

      author.edit(TASK, text -> text.replace("steps: 50000000", "steps: 40000000"));
      assertThat(author.post("/publish", "check", passed)).isEqualTo(409);
      grader.complain("Reference.java must pass");
      String failed = author.check().id().toString();

      assertThat(author.browser().body(author.base() + "/publish"))
          .contains("Reference.java must pass");
      assertThat(author.post("/publish", "check", failed)).isEqualTo(409);
      assertThat(author.browser().get("/en/lessons/" + author.published()).getStatus().value())
          .isEqualTo(404);
    }
  }

  @Test
  void checkShowsTheGradesThatWouldChange(@TempDir Path data) {
    ScriptedGrader grader =
        ScriptedGrader.willing(it ->
            it.exercise().stepBudget() == 40_000_000
                ? FailingRun.verdictOn(it)
                : ScriptedGrader.passed(it));
    try (TestServer server = TestServer.start(data, grader)) {
      TestAuthor author = TestAuthor.withLesson(server);
      author.publish();
      String exercise = author.published() + "/call";
      author
          .browser()
          .sendJson(
              "POST",
              "/api/courses/" + author.id() + "/assignments",
              "{\"title\": \"Own\", \"due\": \"2199-01-01T00:00\", \"items\": [{\"id\": \"%s\"}]}"
                  .formatted(exercise));
      Browser learner = author.course().learner().browser();
      learner.body("/api/submissions/" + learner.submitted(exercise, "class A {}") + "/events");

      author.edit(TASK, text -> text.replace("steps: 50000000", "steps: 40000000"));
      author.check();

      assertThat(author.browser().body(author.base() + "/publish"))
          .contains("Lea · Own", "100% → ");
      assertThat(learner.body("/en/courses/" + author.id())).contains("10 / 10");
      author.post("/deletion", "file", TASK);
      author.check();
      assertThat(author.browser().body(author.base() + "/publish"))
          .contains("my-retries/call is assigned in “Own”");
    }
  }

  /// The second server has read nothing of the course, like another node.
  @Test
  void gradingFindsThePublishedVersionInTheDatabase(@TempDir Path data)
      throws InterruptedException {
    TestAuthor author;
    try (TestServer server = TestServer.start(data, ScriptedGrader.willing())) {
      author = TestAuthor.withLesson(server);
      author.publish();
      author.edit(TASK, text -> text.replace("steps: 50000000", "steps: 40000000"));
    }
    try (TestServer server = TestServer.start(data, ScriptedGrader.willing())) {
      ContentSnapshotHolder holder = server.context().getBean(ContentSnapshotHolder.class);
      String id = author.published() + "/call";
      assertThat(
              holder
                  .settled(id, Duration.ZERO)
                  .catalogue()
                  .exercise(id)
                  .orElseThrow()
                  .spec()
                  .stepBudget())
          .isEqualTo(50_000_000);

      server
          .context()
          .getBean(JdbcClient.class)
          .sql("update course_content set published_tree = draft_tree, published_hash = draft_hash")
          .update();

      assertThat(
              holder
                  .settled(id, Duration.ZERO)
                  .catalogue()
                  .exercise(id)
                  .orElseThrow()
                  .spec()
                  .stepBudget())
          .isEqualTo(40_000_000);
    }
  }
}
