package dev.faultline.server.authoring;

import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.TextOrder.inOrder;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.web.content.ContentWatcher;
import dev.faultline.learning.submission.grading.BackgroundExerciseValidator;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.InstructorLessons;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// An instructor edits a folder of lessons while the server runs.
@Tag("integration")
class AuthoringTest {

  private static final String LESSON = "/en/lessons/my-lesson";
  private static final String EXERCISE = "my-lesson/acceptor";
  private static final String BROKEN = "[a](lesson:nowhere)";

  @TempDir private Path folder;
  private final ScriptedGrader grader = ScriptedGrader.immediate();
  private InstructorLessons lessons;

  @BeforeEach
  void write() {
    lessons = new InstructorLessons(folder.resolve("mine"));
  }

  @Test
  void customLessonsFollowBuiltInOnes() {
    try (TestServer server = start()) {
      assertThat(page(server, "/en/lessons")).has(inOrder("Paxos", "Week one", "My lesson"));
      assertThat(page(server, LESSON)).has(mainText("The first text."));
    }
  }

  @Test
  void editChangesPageAndETag() {
    try (TestServer server = start()) {
      String before = get(server, LESSON).getResponseHeaders().getETag();
      lessons.text("The second text.");
      reload(server);

      assertThat(page(server, LESSON))
          .has(mainText("The second text."))
          .doesNotContain("first text");
      assertThat(get(server, LESSON).getResponseHeaders().getETag()).isNotEqualTo(before);
    }
  }

  @Test
  void invalidEditKeepsOldTextAndReportsError() {
    try (TestServer server = start()) {
      lessons.text(BROKEN);
      reload(server);

      assertThat(page(server, LESSON)).has(mainText("The first text."));
      for (String path : new String[] {"/en/problems", "/en/problems/news"}) {
        assertThat(page(server, path))
            .has(mainText(lessons.root + "/lessons/1-week-one/01-my-lesson/lesson.en.md:7"))
            .contains("there is no lesson &#39;nowhere&#39;")
            .has(mainText("write lesson:ID"));
      }
      assertThat(page(server, "/zh/problems")).has(mainText("课程内容的问题", "lesson.zh.md:7"));
    }
  }

  @Test
  void pollingReportsEveryChange() {
    try (TestServer server = start()) {
      String poll = pollUrl(page(server, LESSON));
      assertThat(poll).matches("/en/problems/news\\?edition=\\d+");
      String nextPoll = pollUrl(page(server, poll));
      assertThat(get(server, nextPoll).getStatus()).isEqualTo(HttpStatus.NO_CONTENT);

      lessons.text(BROKEN);
      reload(server);
      String banner = page(server, nextPoll);
      assertThat(banner).contains("problem-banner");
      assertThat(get(server, pollUrl(banner)).getStatus()).isEqualTo(HttpStatus.NO_CONTENT);

      lessons.text("The third text.");
      reload(server);
      assertThat(get(server, pollUrl(banner)).getResponseHeaders().getFirst("HX-Refresh"))
          .isEqualTo("true");
      assertThat(page(server, "/en/problems")).has(mainText("No problems."));
      assertThat(page(server, "/en/problems/news")).doesNotContain("problem-banner");
    }
  }

  @Test
  void staleProblemListIsReloaded() {
    try (TestServer server = start()) {
      String poll = pollUrl(page(server, "/en/problems"));
      assertThat(get(server, poll).getStatus()).isEqualTo(HttpStatus.NO_CONTENT);

      lessons.text(BROKEN);
      reload(server);
      assertThat(get(server, poll).getResponseHeaders().getFirst("HX-Refresh")).isEqualTo("true");
      String later = pollUrl(page(server, "/en/problems"));
      assertThat(get(server, later).getStatus()).isEqualTo(HttpStatus.NO_CONTENT);
    }
  }

  @Test
  void siteStartsDespiteInvalidFolder() {
    lessons.text(BROKEN);
    try (TestServer server = start()) {
      assertThat(page(server, "/en/lessons/paxos")).has(mainText("Paxos"));
      assertThat(page(server, "/en/problems")).has(mainText("lesson.en.md:7"));
      EntityExchangeResult<String> missing = get(server, LESSON);
      assertThat(missing.getStatus()).isEqualTo(HttpStatus.NOT_FOUND);
      assertThat(missing.getResponseBody()).contains("hx-get=\"/en/problems/news\"");

      lessons.text("Fixed.");
      reload(server);
      assertThat(page(server, LESSON)).has(mainText("Fixed."));
    }
  }

  @Test
  void lessonsSurviveRemovalOfTheirFolder() {
    try (TestServer server = start()) {
      lessons.moveAway();
      reload(server);

      assertThat(page(server, LESSON)).has(mainText("The first text."));
      assertThat(page(server, "/en/problems")).has(mainText(lessons.root + "/outline.yaml:1"));
    }
  }

  @Test
  void newExerciseIsClosedUntilValidated() throws InterruptedException {
    try (TestServer server = start()) {
      lessons.withAcceptor("With an exercise.");
      reload(server);

      assertThat(page(server, LESSON)).has(mainText("With an exercise.", "is validating it"));
      EntityExchangeResult<String> refused =
          server.browser().submit(EXERCISE, "class MyAcceptor {}", "submit");
      assertThat(refused.getStatus()).isEqualTo(HttpStatus.SERVICE_UNAVAILABLE);
      assertThat(refused.getResponseBody()).has(mainText("not open yet"));

      validate(server);
      assertThat(page(server, LESSON)).doesNotContain("is validating it");
      server.browser().submitForId(EXERCISE, "class MyAcceptor {}");
      assertThat(grader.awaitStarted().exercise().id()).isEqualTo(EXERCISE);
    }
  }

  @Test
  void invalidExerciseStaysClosedWithAReason() throws InterruptedException {
    lessons.withAcceptor("With an exercise.");
    try (TestServer server = start()) {
      grader.setValidationErrors("Reference.java must be 'passed'");
      validate(server);

      assertThat(page(server, LESSON)).has(mainText("failed validation"));
      assertThat(page(server, "/en/problems"))
          .has(mainText("01-my-lesson/acceptor/exercise.yaml:1", "Reference.java must be"));

      grader.setValidationErrors();
      lessons.changeAcceptor("Reference.java", "MyAcceptor", "MyAcceptor /* fixed */");
      reload(server);
      validate(server);
      assertThat(page(server, LESSON)).doesNotContain("failed validation");
      assertThat(page(server, "/en/problems")).has(mainText("No problems."));
    }
  }

  @Test
  void gradedSubmitIsStoredWhileItsExerciseIsValidated() throws InterruptedException {
    lessons.withAcceptor("With an exercise.");
    try (TestServer server = start()) {
      Browser learner = TestCourse.create(server, EXERCISE).learner().browser();
      learner.get("/api/lessons");
      assertThat(learner.submit(EXERCISE, "class A {}", "run").getStatus().value()).isEqualTo(503);
      UUID id = learner.submitForId(EXERCISE, "class A {}");

      validate(server);

      assertThat(learner.body("/en/submissions/" + id + "/events"))
          .contains("data-kind=\"passed\"");
    }
  }

  @Test
  void failedEditKeepsPreviousVersionOpen() throws InterruptedException {
    lessons.withAcceptor("With an exercise.");
    try (TestServer server = start()) {
      validate(server);
      lessons.changeAcceptor("Starter.java", "class MyAcceptor", "/* edited */ class MyAcceptor");
      reload(server);
      assertThat(page(server, LESSON)).doesNotContain("is validating it", "/* edited */");
      assertThat(page(server, "/en/problems/news"))
          .has(mainText("Your edit of " + EXERCISE + " is being validated"));

      grader.setValidationErrors("the starter must fail");
      validate(server);
      assertThat(page(server, LESSON)).doesNotContain("failed validation", "/* edited */");
      assertThat(page(server, "/en/problems")).has(mainText("the starter must fail"));
      server.browser().submitForId(EXERCISE, "class MyAcceptor {}");
      assertThat(grader.awaitStarted().exercise().id()).isEqualTo(EXERCISE);

      grader.setValidationErrors();
      lessons.changeAcceptor("Starter.java", "/* edited */", "/* fixed */");
      reload(server);
      validate(server);
      assertThat(page(server, "/en/problems/news")).doesNotContain("problem-banner");
      assertThat(page(server, LESSON)).has(mainText("/* fixed */"));
    }
  }

  @Test
  void proseEditNeedsNoValidation() throws InterruptedException {
    lessons.withAcceptor("With an exercise.");
    try (TestServer server = start()) {
      validate(server);
      lessons.withAcceptor("Another text.");
      lessons.changeAcceptor("exercise.yaml", "title: {", "title:  {");
      reload(server);

      assertThat(page(server, LESSON))
          .has(mainText("Another text."))
          .doesNotContain("is validating it");
    }
  }

  @Test
  void builtInExercisesAreOpenImmediately() throws InterruptedException {
    lessons.withAcceptor("With an exercise.");
    try (TestServer server = start()) {
      server.browser().submitForId("paxos/acceptor", "class MyAcceptor {}");

      assertThat(grader.awaitStarted().exercise().id()).isEqualTo("paxos/acceptor");
    }
  }

  @Test
  void verdictOutlivesItsExercise() throws InterruptedException {
    lessons.withAcceptor("With an exercise.");
    try (TestServer server = start()) {
      validate(server);
      Browser learner = server.browser();
      UUID id = learner.submitForId(EXERCISE, "class MyAcceptor {}");
      awaitVerdict(learner, id);
      lessons.moveAway();
      new InstructorLessons(lessons.root);
      reload(server);

      assertThat(page(server, LESSON)).has(mainText("The first text."));
      EntityExchangeResult<String> verdict = learner.get("/en/submissions/" + id);
      assertThat(verdict.getStatus()).isEqualTo(HttpStatus.OK);
      assertThat(verdict.getResponseBody())
          .has(mainText("no longer available"))
          .contains("data-kind=\"passed\"")
          .doesNotContain("??");
    }
  }

  @Test
  void withheldReferenceIsHiddenEvenAfterAPass() throws InterruptedException {
    lessons
        .withAcceptor("Text.")
        .changeAcceptor("exercise.yaml", "reveal: trace", "reveal: trace\nsolutions: false");
    try (TestServer server = start()) {
      validate(server);
      Browser learner = server.browser();
      UUID id = learner.submitForId(EXERCISE, "class MyAcceptor {}");
      awaitVerdict(learner, id);

      assertThat(learner.get("/en/submissions/" + id).getResponseBody())
          .contains("data-kind=\"passed\"")
          .doesNotContain("/comparison");
      assertThat(learner.get("/en/submissions/" + id + "/comparison").getStatus())
          .isEqualTo(HttpStatus.NOT_FOUND);
    }
  }

  @Test
  void remoteVisitorsCannotSeeFileNames() {
    List<Map.Entry<String, String>> headers =
        List.of(
            Map.entry("Host", "faultline.example"),
            Map.entry("Host", "127.0.0.1.faultline.example"),
            Map.entry("Referer", "https://faultline.example/en/"),
            Map.entry("HX-Current-URL", "https://faultline.example/en/lessons/my-lesson"),
            Map.entry("Origin", "null"),
            Map.entry("X-Forwarded-For", "203.0.113.7"),
            Map.entry("X-Forwarded-Proto", "http"),
            Map.entry("Forwarded", "for=203.0.113.7"),
            Map.entry("X-Real-IP", "127.0.0.1"),
            Map.entry("Via", "1.1 proxy"));
    lessons.text(BROKEN);
    try (TestServer server = start()) {
      assertThat(headers)
          .allSatisfy(it -> assertProblemsHidden(server.browser(), it.getKey(), it.getValue()));
    }
  }

  private static void assertProblemsHidden(Browser remote, String header, String value) {
    EntityExchangeResult<String> page =
        remote.send(remote.to("GET", "/en/problems").header(header, value));
    EntityExchangeResult<String> poll =
        remote.send(remote.to("GET", "/en/problems/news").header(header, value));

    assertThat(page.getStatus()).isEqualTo(HttpStatus.NOT_FOUND);
    assertThat(page.getResponseBody()).doesNotContain("lesson.en.md");
    assertThat(poll.getStatus()).isEqualTo(HttpStatus.OK);
    assertThat(poll.getResponseHeaders().containsHeader("HX-Refresh")).isFalse();
    assertThat(poll.getResponseBody()).isNull();
  }

  @Test
  void learnerPageDoesNotPoll() {
    assertThat(page(SharedServers.scripted(), "/en/lessons/paxos")).doesNotContain("problems/news");
  }

  private TestServer start() {
    return TestServer.withCustomContent(folder.resolve("data"), lessons.root, grader);
  }

  /// A change is loaded at the second poll.
  private static void reload(TestServer server) {
    server.context().getBean(ContentWatcher.class).poll();
    server.context().getBean(ContentWatcher.class).poll();
  }

  private static void validate(TestServer server) throws InterruptedException {
    server.context().getBean(BackgroundExerciseValidator.class).validateNext();
  }

  private static void awaitVerdict(Browser learner, UUID id) {
    learner.send(
        learner
            .to("GET", "/en/submissions/" + id + "/events")
            .header(HttpHeaders.ACCEPT, "text/event-stream"));
  }

  private static EntityExchangeResult<String> get(TestServer server, String path) {
    return server.browser().get(path);
  }

  private static String page(TestServer server, String path) {
    return Objects.requireNonNullElse(get(server, path).getResponseBody(), "");
  }

  private static String pollUrl(String page) {
    return Html.first(page, "[hx-get^=/en/problems/news]").attr("hx-get");
  }
}
