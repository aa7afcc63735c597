package dev.faultline.server.lesson;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.elementsInOrder;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.LessonBacklinks;
import dev.faultline.content.model.ExplainQuestion;
import dev.faultline.content.model.Language;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.ReviewForm;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.tidy.Shipped;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Open questions in a lesson and in the review, as a browser without script uses them.
@Tag("slow")
class ExplainPagesTest {

  private static final String URL = "/en/explain/hello-fault/timeout-unknown";
  private static final String ID = "hello-fault/explain.timeout-unknown";
  private static final String QUESTION = "neither report a failure";

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final Browser browser = server.browser();

  @Test
  void keyPointsAreFoldedAndLinkToARunOnThePage() {
    Document page = Html.parse(browser.body("/en/lessons/hello-fault"));

    for (ExplainQuestion question :
        Shipped.catalogue()
            .lesson("hello-fault")
            .orElseThrow()
            .text(Language.EN)
            .explainQuestions()) {
      String run = LessonBacklinks.idOf(question.run().orElseThrow());
      assertThat(page.select("#" + run + ", #" + question.anchor()).eachAttr("id"))
          .containsExactly(run, question.anchor());
      Element folded = page.expectFirst("#" + question.anchor() + " details:not([open])");
      assertThat(folded.expectFirst("li").text())
          .isEqualTo(Html.parse(question.keyPoints().getFirst()).text());
      assertThat(folded.select("a").eachAttr("href")).contains("#" + run);
    }
    assertThat(page.select(".explain").text()).contains(QUESTION);
  }

  @Test
  void ratingIsStoredOnlyOnceItIsConfirmed() {
    assertThat(browser.body(URL + "?rating=missed"))
        .has(mainText(QUESTION, "I missed some"))
        .has(elements("[name=_csrf]"))
        .has(noText("??"));
    assertThat(browser.cookie("visitor")).isEmpty();

    var saved = browser.post(URL, "rating", "missed");

    assertThat(saved.getResponseHeaders().getLocation())
        .hasToString("/en/lessons/hello-fault#page-explain-timeout-unknown");
    assertThat(browser.body("/en/review"))
        .has(
            elementsInOrder(
                ":containsOwn(You missed some key points)",
                ":containsOwn(" + QUESTION + ")",
                "details:not([open])",
                "[href^='/en/lessons/hello-fault#']"))
        .has(noText("??"));
  }

  @Test
  void ratingInTheReviewSetsTheNextIntervalOnce() {
    browser.post(URL, "rating", "covered");
    assertThat(browser.body("/en/review")).has(noText(QUESTION));
    server.clock().advanceMinutes(24 * 60);
    ReviewForm form = ReviewForm.of(browser, ID);

    assertThat(form.rate("covered")).has(mainText("Question 2 of"));
    form.rate("missed");
    browser.post(URL, "rating", "covered");

    assertThat(browser.export().get("review.csv")).contains(ID + ",true,3,");
  }

  @Test
  void ratingCanBeCorrectedAndCountsAsNoProgress() {
    browser.post(URL, "rating", "missed");
    browser.post(URL, "rating", "covered");

    assertThat(browser.export().get("review.csv")).contains(ID + ",true,1,");
    assertThat(browser.body("/api/progress")).doesNotContain("hello-fault");
  }

  @Test
  void unknownRatingIsRefusedWithTheChoices() {
    var refused = browser.post(URL, "rating", "perfect");

    assertThat(refused.getStatus().value()).isEqualTo(400);
    assertThat(refused.getResponseBody()).has(mainText("perfect", "covered", "missed"));
    assertThat(browser.post(URL).getStatus().value()).isEqualTo(400);
    assertThat(browser.cookie("visitor")).isEmpty();
  }
}
