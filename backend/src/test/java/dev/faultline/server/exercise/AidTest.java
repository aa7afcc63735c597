package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.learning.coursework.SolutionRevealTable;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.DownloadedProject;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Which passes count as unaided, the offer to try again, and what a shared result says. The
/// scripted grader passes everything.
@Tag("slow")
class AidTest {

  private static final String EXERCISE = "paxos/acceptor";
  private static final String AGAIN = "/en/exercises/" + EXERCISE + "/again";
  private static final String UNAIDED = ":matchesOwn(^unaided$)";
  private static final Duration WEEK = Duration.ofDays(7);

  private TestServer server;
  private Browser learner;

  @BeforeEach
  void start() {
    server = SharedServers.scripted();
    learner = server.browser();
  }

  @Test
  void passWithoutAidIsMarkedAndNeverOfferedAgain() {
    grade("submit", "false");
    server.clock().advance(WEEK);

    assertThat(learner.body("/en/mine")).has(elements(UNAIDED)).has(noLink(AGAIN));
  }

  @Test
  void aidBeforeAnEarlierRunCountsForThePass() {
    grade("run", "true");

    assertThat(shared(grade("submit", "false"))).has(mainText("with the help of"));
    assertThat(learner.body("/en/mine")).has(noElement(UNAIDED));
  }

  @Test
  void revealedSolutionCountsWhateverTheBrowserReports() {
    grade("run", "false");
    UUID visitor =
        server
            .context()
            .getBean(JdbcClient.class)
            .sql("select visitor from submission")
            .query(UUID.class)
            .single();
    server.context().getBean(SolutionRevealTable.class).add(visitor, EXERCISE, 1);

    assertThat(shared(grade("submit", "false"))).has(mainText("with the help of"));
  }

  @Test
  void nothingIsClaimedAfterASubmissionWithoutAReport() {
    grade("run", "");
    String pass = grade("submit", "false");
    server.clock().advance(WEEK);

    assertThat(shared(pass)).has(noText("unaided", "with the help of"));
    assertThat(learner.body("/en/mine")).has(noElement(UNAIDED)).has(noLink(AGAIN));
  }

  @Test
  void aidedPassIsOfferedAgainOnlyAfterAWeek() {
    grade("submit", "true");

    server.clock().advance(WEEK.minusHours(1));
    assertThat(learner.body("/en/mine")).has(noLink(AGAIN));
    assertThat(learner.post(AGAIN).getResponseHeaders().getLocation()).hasNoFragment();
    server.clock().advance(Duration.ofHours(1));
    assertThat(learner.body("/en/mine")).has(links(AGAIN));
  }

  @Test
  void startingAgainKeepsTheOldDraftAndAllowsAnUnaidedPass() {
    String aided = grade("submit", "true");
    String draft = "/drafts/" + EXERCISE;
    learner.sendJson("PUT", draft, "{\"source\":\"class Old {}\",\"version\":\"abcd1234-1\"}");
    server.clock().advance(WEEK);

    assertThat(learner.post(AGAIN).getResponseHeaders().getLocation()).hasFragment("again");

    assertThat(learner.body(draft)).contains("class MyAcceptor").doesNotContain("class Old");
    assertThat(learner.body(draft + "/earlier/abcd1234-1")).contains("class Old");
    assertThat(learner.get("/en/exercises/" + EXERCISE + "/latest").getStatus().value())
        .isEqualTo(204);
    assertThat(learner.body("/en/mine"))
        .has(mainText("Exercises completed: 1"))
        .has(noLink(AGAIN))
        .has(noElement(UNAIDED));
    grade("submit", "false");
    assertThat(learner.body("/en/mine")).has(elements(UNAIDED));
    assertThat(shared(aided)).has(mainText("with the help of"));
  }

  @Test
  void sharedResultNamesItsExerciseAlsoInALinkPreview() {
    String title =
        server
            .context()
            .getBean(ContentSnapshotHolder.class)
            .current()
            .catalogue()
            .exercise(EXERCISE)
            .orElseThrow()
            .title()
            .en();
    String result = title + ": passed unaided";

    assertThat(shared(grade("submit", "false")))
        .has(mainText("Written unaided"))
        .has(
            elements(
                "title:contains(" + result + ")",
                "[property='og:title'][content^='" + result + "']"))
        .has(elementWithText("h1", result));
    assertThat(shared(grade("run", "false")))
        .has(mainText(title + ": passed the visible scenarios"));
  }

  @Test
  void projectUnderLetMeTryHasItsStepsInAFileOfTheirOwn() {
    DownloadedProject guided = DownloadedProject.of(learner, "?lang=en");
    DownloadedProject trying = DownloadedProject.of(learner, "?lang=en&help=try");

    assertThat(guided.text("README.md"))
        .contains("**Goal.**", "**Your task (")
        .doesNotContain("STEPS.md");
    assertThat(guided.text("Submit.java")).contains("HELP = \"guide\"");
    assertThat(trying.text("README.md"))
        .contains("**Goal.**", "(STEPS.md)")
        .doesNotContain("**Your task (");
    assertThat(trying.text("STEPS.md")).contains("**Your task (");
    assertThat(trying.text("Submit.java")).contains("HELP = \"try\"");
    assertThat(learner.get(DownloadedProject.PATH + "?lang=en&help=some").getResponseBody())
        .contains("some", "Write guide or try.");
  }

  /// Returns the path of the verdict's page.
  private String grade(String mode, String aided) {
    URI page =
        Objects.requireNonNull(
            learner
                .post(
                    "/en/exercises/" + EXERCISE + "/submissions",
                    "source",
                    "class A {}",
                    "mode",
                    mode,
                    "aided",
                    aided)
                .getResponseHeaders()
                .getLocation());
    learner.get(page.getPath() + "/events");
    return page.getPath();
  }

  private String shared(String verdict) {
    learner.post(verdict + "/shared");
    return server
        .browser()
        .body(learner.body(verdict).replaceAll("(?s).*href=\"(/en/shared/[^\"]+)\".*", "$1"));
  }
}
