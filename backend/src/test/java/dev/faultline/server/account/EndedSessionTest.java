package dev.faultline.server.account;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.QUIZ;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.TokenClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// A page that shows an account never stores work under another one, or anonymously.
@Tag("slow")
class EndedSessionTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser learner = term.learner();
  private final String account = term.course().learner().account().id().toString();

  @Test
  void submitIsRefusedUntilTheLearnerSignsInAgain() {
    String exam = term.assign("EXERCISE:" + COFFEE, "assessed", "true");
    assertThat(learner.body("/en/exercises/" + COFFEE))
        .has(elements("[name=_account][value='" + account + "']"));
    term.endSessions();

    EntityExchangeResult<String> refused = submit(account);

    assertThat(refused.getStatus().value()).isEqualTo(401);
    assertThat(refused.getResponseBody()).has(mainText("Your session has ended", RIGHT));
    assertThat(rows("submission")).isZero();

    term.signIn(learner);
    assertThat(submit(account).getStatus().value()).isEqualTo(303);
    term.finishGrading();
    assertThat(term.grade(exam)).isEqualTo(100);
  }

  /// An expired cookie is gone from the browser, a revoked one is still sent, and a shared computer
  /// may have another account's.
  @ParameterizedTest
  @CsvSource({"expired, 401", "revoked, 401", "replaced, 409"})
  void everyActionThatCanCountIsRefused(String how, int status) {
    String exam = term.assign("EXERCISE:" + COFFEE, "assessed", "true", "limitMinutes", "30");
    String puzzle =
        "/en/exercises/"
            + server
                .context()
                .getBean(ContentSnapshotHolder.class)
                .current()
                .catalogue()
                .puzzles()
                .getFirst()
                .id();
    Browser other = TestAccounts.signedIn(server, "Bob", AccountRole.LEARNER).browser();
    other.post(term.joinLink());
    term.endSessions();
    if (!how.equals("revoked")) {
      learner.with("session", how.equals("replaced") ? other.cookie("session") : "");
    }

    for (String path :
        List.of(
            "/en/exercises/" + COFFEE + "/submissions",
            "/en/quizzes/" + QUIZ,
            puzzle + "/reveal",
            term.page() + "/assignments/" + exam + "/start",
            term.joinLink(),
            TokenClient.PAGE,
            "/en/mine/deletion")) {
      assertThat(post(path)).as(path).isEqualTo(status);
    }
    assertThat(json("PUT", "/drafts/" + COFFEE)).isEqualTo(status);
    assertThat(json("POST", "/api/exercises/" + COFFEE + "/submissions")).isEqualTo(status);
    assertThat(
            Stream.of(
                "submission",
                "solved_quiz",
                "solution_reveal",
                "assignment_timer",
                "personal_token",
                "draft"))
        .allMatch(table -> rows(table) == 0);
  }

  @Test
  void endedSessionBecomesAnonymousOnlyIfThePageSaysSo() {
    term.endSessions();

    assertThat(learner.submit(COFFEE, RIGHT, "submit").getStatus().value()).isEqualTo(401);
    assertThat(learner.body("/en/exercises/" + COFFEE))
        .has(elements("[name=_account][value=anonymous]"))
        .doesNotHave(elementWithText("*", "Lea"));
    assertThat(submit("anonymous").getStatus().value()).isEqualTo(303);
  }

  @Test
  void anonymousPageUsesNoAttemptOfAnAccountThatHasSignedInSince() {
    assertThat(submit("anonymous").getResponseBody()).has(mainText("has signed in as Lea"));
    assertThat(rows("submission")).isZero();
  }

  @Test
  void coursesOwnExerciseLeadsToTheSignInForm() {
    TestAuthor author = TestAuthor.withLesson(server);
    author.publish();
    TestTerm own = new TestTerm(server, author.course());
    own.endSessions();

    assertThat(
            own.learner()
                .get("/en/exercises/" + author.published() + "/call")
                .getResponseHeaders()
                .getLocation())
        .asString()
        .startsWith("/en/sign-in?next=");
  }

  @Test
  void statusSaysWhenThePagesAccountIsGone() {
    String status = "/en/session?account=" + account;
    assertThat(learner.body(status)).has(mainText("Lea")).has(noElement("aside"));
    assertThat(term.teacher().body(status)).has(mainText("now signed in as Ida"));

    term.endSessions();

    assertThat(learner.body(status)).has(mainText("You are signed out")).doesNotContain("Lea");
  }

  private EntityExchangeResult<String> submit(String shownAccount) {
    return learner.post(
        "/en/exercises/" + COFFEE + "/submissions",
        "_account",
        shownAccount,
        "source",
        RIGHT,
        "mode",
        "submit");
  }

  /// Posts fields that suit each of the forms.
  private int post(String path) {
    return learner
        .post(
            path,
            "_account",
            account,
            "source",
            RIGHT,
            "mode",
            "submit",
            "answer",
            "2",
            "name",
            "Laptop",
            "sure",
            "yes")
        .getStatus()
        .value();
  }

  private int json(String method, String path) {
    return learner
        .send(
            learner
                .to(method, path)
                .header("X-XSRF-TOKEN", learner.csrf())
                .header("Faultline-Account", account)
                .contentType(MediaType.APPLICATION_JSON)
                .bodyValue(Map.of("source", RIGHT, "mode", "submit", "version", "abcd1234-1")))
        .getStatus()
        .value();
  }

  private int rows(String table) {
    return server
        .context()
        .getBean(JdbcClient.class)
        .sql("select count(*) from " + table)
        .query(Integer.class)
        .single();
  }
}
