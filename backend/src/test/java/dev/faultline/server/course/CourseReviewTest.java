package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ReviewForm;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.EnrolmentService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A course's own quiz, whose second option is correct, in the review of its members.
@Tag("integration")
class CourseReviewTest {

  private static final String UNAVAILABLE = "no longer available";
  private static final String EXPLANATION = "look the same";
  private static final String TRANSFER =
      """

      ## Duplicates {#duplicates}

      :::quiz parcel review=duplicates
      A courier is sent twice. What is missing?

      - [x] An idempotency key
        > It identifies the order.
      - [ ] A lease
        > It only limits time.
      - [ ] A cache
        > It only saves reads.
      :::
      """;

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestAuthor author = TestAuthor.withLesson(server);
  private final TestTerm term = new TestTerm(server, author.course());
  private final String quiz = author.published() + "/first";
  private final Browser learner = term.learner();

  @Test
  void coursesLessonIsNeverKeptForOfflineReading() {
    author.publish();

    var page = learner.get("/en/lessons/" + author.published());

    assertThat(page.getResponseBody())
        .has(mainText("Retries"))
        .has(noElement("[data-worker]", "[data-public]"));
    assertThat(page.getResponseHeaders().getCacheControl()).doesNotContain("public");
    assertThat(learner.body("/en/lessons/hello-fault"))
        .has(elements("[data-worker]", "[data-public]"));
  }

  @Test
  void reviewChangesNoGradeAndEndsWithTheMembership() {
    author.edit(TestAuthor.TEXT, text -> text + TRANSFER);
    author.publish();
    String practice = term.assign("QUIZ:" + quiz);
    makeMistake(quiz);

    assertThat(ReviewForm.of(learner, quiz).answer("2")).has(mainText(EXPLANATION));
    assertThat(term.grade(practice)).isZero();

    assertThat(learner.body("/en/review"))
        .has(mainText("A courier"))
        .doesNotContain("Retries", "Duplicates")
        .has(noLink("/lessons/"));
    ReviewForm transfer = ReviewForm.of(learner, author.published() + "/parcel");
    assertThat(transfer.answer("2"))
        .has(mainText("limits time", "identifies the order", "saves reads"))
        .has(links(author.published() + "#duplicates"));

    server
        .context()
        .getBean(EnrolmentService.class)
        .end(term.course().member().id(), CourseMember.MemberStatus.REMOVED);
    assertThat(transfer.answer("1") + learner.body("/en/mine"))
        .has(mainText(UNAVAILABLE))
        .doesNotContain("courier", "identifies the order");
  }

  @Test
  void assessedQuizAndItsDuplicateLeaveTheReviewUntilTheAssessmentCloses() {
    author.post("/lessons", "title", "Other");
    author.publish();
    String duplicate = quiz.replace("my-retries", "my-other");
    makeMistake(quiz);
    ReviewForm open = ReviewForm.of(learner, quiz);
    makeMistake(duplicate);
    ReviewForm openDuplicate = ReviewForm.of(learner, duplicate);

    term.assign("QUIZ:" + quiz, "assessed", "true");

    String result = "/en/review?question=" + quiz + "&answer=2&version=" + open.fields().get(3);
    assertThat(
            open.answer("2")
                + openDuplicate.answer("2")
                + learner.body(result)
                + learner.body("/en/mine"))
        .has(mainText(UNAVAILABLE))
        .doesNotContain(EXPLANATION, "A request times out");
    term.waitMinutes(90);
    assertThat(learner.body(result)).has(mainText(EXPLANATION));
  }

  @Test
  void builtInQuizLeavesTheReviewWhileItsRewordedCopyIsAssessed() {
    makeMistake(TestTerm.QUIZ);
    ReviewForm open = ReviewForm.of(learner, TestTerm.QUIZ);
    author.post("/lessons", "copy", "hello-fault", "written", "en");
    author.edit(
        TestAuthor.TEXT.replace("my-retries", "my-hello-fault"),
        text -> text.replace("What should it do?", "What now?"));

    term.assign(
        "QUIZ:" + author.published().replace("my-retries", "my-hello-fault") + "/duplicate-request",
        "assessed",
        "true",
        "opens",
        term.in(10));

    assertThat(open.answer("2")).has(mainText(UNAVAILABLE)).has(noElement(".review-verdict"));
  }

  @Test
  void editedQuestionIsAskedAgainAndARemovedOneDisappears() {
    author.publish();
    makeMistake(quiz);
    ReviewForm open = ReviewForm.of(learner, quiz);

    author.edit(
        TestAuthor.TEXT,
        text -> text.replace("- [ ] No.", "- [ ] Yes.\n  > Perhaps not.\n- [ ] No."));
    author.publish();
    assertThat(open.answer("2"))
        .has(mainText("have changed", "Question 1 of 1"))
        .has(noElement(".review-verdict"));

    author.edit(TestAuthor.TEXT, text -> text.replaceAll("(?s):::quiz first.*?\n:::\n", ""));
    author.publish();
    assertThat(open.answer("2")).has(mainText(UNAVAILABLE, "nothing to review"));
    assertThat(learner.body("/en/mine")).has(noText("Weak topics"));
  }

  private void makeMistake(String id) {
    assertThat(
            learner.post("/en/quizzes/" + id, "answer", "1", "mistake", "true").getStatus().value())
        .isEqualTo(303);
  }
}
