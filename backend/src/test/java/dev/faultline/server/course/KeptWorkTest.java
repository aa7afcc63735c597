package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Work and marks survive a resubmission, the end of a timer, and a marker's mistake.
@Tag("integration")
class KeptWorkTest {

  private static final String REVIEW = "REVIEW:" + TestTerm.COFFEE;
  private static final String TAB = UUID.randomUUID().toString();

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm lea = TestTerm.create(server);
  private final Browser ida = lea.teacher();

  @Test
  void unchangedCodeKeepsItsReviewAndNewCodeLeavesItReadable() {
    TestMarking review = TestMarking.assign(lea, REVIEW, "assessed", "true");
    submit(lea, TestTerm.RIGHT);
    String first = review.work(lea);
    String line =
        ida.body(review.markPage(lea)).replaceAll("(?s).*?value=\"(\\w+\\.java:1)\".*", "$1");
    review.mark(lea, "adjustment", "9", "feedback", "Lucid", "at", line, "comment", "Rename");
    review.release();

    submit(lea, TestTerm.RIGHT);
    assertThat(lea.grade(review.assignment())).isEqualTo(90);
    assertThat(lea.learner().body("/en/assigned?kind=EXERCISE&id=" + TestTerm.COFFEE))
        .has(mainText("goes back to staff"));

    submit(lea, TestTerm.RIGHT + " // Done");
    assertThat(review.grade(lea).awaitsMark()).isTrue();
    Map.of(ida, review.markPage(lea), lea.learner(), review.path())
        .forEach((reader, page) -> {
          assertThat(reader.body(page)).has(mainText("9 / 10")).has(links("?version=" + first));
          assertThat(reader.body(page + "?version=" + first))
              .has(mainText("Lucid", "Rename"))
              .has(noText("// Done"));
        });
    assertThat(lea.learner().export().get("marks.csv")).contains("Lucid");
    assertThat(
            lea.withNewLearner("Max")
                .learner()
                .get(review.path() + "?version=" + first)
                .getStatus()
                .value())
        .isEqualTo(404);

    submit(lea, TestTerm.RIGHT);
    assertThat(lea.grade(review.assignment())).isEqualTo(90);
  }

  @Test
  void teammatesUnchangedCodeKeepsAHeldMarkWhichStaysSecretOnceReplaced() {
    TestMarking review = TestMarking.assign(lea, REVIEW, "assessed", "true", "teamSize", "2");
    TestTerm max = lea.withNewLearner("Max");
    new TestTeams(lea, review.assignment()).form("Red", lea, max);
    submit(lea, TestTerm.RIGHT);
    String first = review.work(lea);
    review.mark(lea, "adjustment", "7.25");

    submit(max, TestTerm.RIGHT);
    assertThat(ida.body(review.path())).has(mainText("Unmarked: 0 · Held back: 1"));

    submit(max, "class Other {}");
    assertThat(ida.body(review.markPage(max))).has(mainText("7.25 / 10"));
    assertThat(
            max.learner().body(review.path())
                + max.learner().body(review.path() + "?version=" + first))
        .doesNotContain("7.25");
  }

  @Test
  void practiceReviewStaysReadableAfterABetterSubmission() {
    TestMarking review = TestMarking.assign(lea, REVIEW);
    submit(lea, TestTerm.WRONG);
    String first = review.work(lea);
    review.mark(lea, "adjustment", "3", "feedback", "Retry");
    review.release();

    submit(lea, TestTerm.RIGHT);

    assertThat(lea.learner().body(review.path())).has(links("?version=" + first));
    assertThat(lea.learner().body(review.path() + "?version=" + first)).has(mainText("Retry"));
  }

  @Test
  void autosavedTextIsOneVersionAndCountsWhenTimeEnds() {
    TestMarking exam = TestMarking.assign(lea, "WRITTEN", "assessed", "true", "limitMinutes", "10");
    lea.start(exam.assignment());
    assertThat(lea.learner().body(exam.path())).has(elements("[data-starts-in=0]"));
    assertThat(List.of(autosave(exam, TAB, "Quo"), autosave(exam, TAB, "Quorums overlap")))
        .containsOnly(204);
    assertThat(autosave(exam, UUID.randomUUID().toString(), "Old tab")).isEqualTo(409);

    lea.waitMinutes(11);

    assertThat(
            lea.learner()
                .post(
                    exam.path() + "/answer", "text", "Too slow", "draftKey", TAB, "autosave", "yes")
                .getResponseBody())
        .has(mainText("submitted before the end counts"));
    assertThat(exam.grade(lea).assessed()).hasSize(1);
    assertThat(ida.body(exam.markPage(lea))).has(mainText("Quorums overlap"));
    exam.mark(lea, "adjustment", "6");
    exam.release();
    assertThat(lea.grade(exam.assignment())).isEqualTo(60);
  }

  @Test
  void autosaveNeverAddsALateDayOrDeletesAMarkedVersion() {
    TestMarking report = TestMarking.assign(lea, "WRITTEN", "lateDays", "1", "latePercent", "10");
    autosave(report, TAB, "Marked");
    report.mark(lea, "adjustment", "6");
    autosave(report, TAB, "On time");
    assertThat(lea.learner().body(report.path())).has(noElement("[data-starts-in]"));

    lea.waitMinutes(90);

    assertThat(autosave(report, TAB, "Late")).isEqualTo(409);
    lea.learner().post(report.path() + "/answer", "text", "Late", "draftKey", TAB);
    assertThat(report.grade(lea).assessed()).hasSize(3);
    assertThat(ida.body(report.markPage(lea))).has(mainText("6 / 10"));
  }

  @Test
  void removedOrUnfinishedMarkLeavesTheWorkUnmarked() {
    TestMarking report = TestMarking.assign(lea, "WRITTEN");
    report.answer(lea, "One");
    report.mark(lea, "adjustment", "8", "at", "1", "comment", "Unclear");
    assertThat(report.mark(lea, "revision", "0", "remove", "yes")).isEqualTo(409);
    assertThat(report.mark(lea, "remove", "yes")).isEqualTo(303);
    assertThat(ida.body(report.markPage(lea))).doesNotContain("Unclear");

    assertThat(report.mark(lea, "feedback", "Half read", "unfinished", "yes")).isEqualTo(303);
    report.release();

    assertThat(ida.body(report.path()))
        .has(mainText("Unmarked: 1 · Held back: 0 · Released: 0", "Unfinished"));
    assertThat(ida.get(report.path() + "/next").getResponseHeaders().getLocation())
        .hasPath(report.markPage(lea));
    assertThat(ida.body(report.markPage(lea))).has(mainText("Half read"));
    assertThat(lea.learner().body(report.path())).doesNotContain("Half read");

    report.mark(lea, "adjustment", "8");
    report.release();
    report.mark(lea, "adjustment", "8", "unfinished", "yes");
    assertThat(report.grade(lea).awaitsMark()).isTrue();
    assertThat(ida.body(lea.page() + "/audit")).has(mainText("which was 8 / 10"));
  }

  @Test
  void cutPdfIsRefusedAndPaddedOneIsAccepted() {
    TestMarking report = TestMarking.assign(lea, "PDF");
    String whole = "%PDF-1.4\n1 0 obj\n<<>>\nendobj" + TestMarking.PDF_END;

    assertThat(
            Stream.of(
                    "%PDF-1.4\n",
                    whole.substring(0, 20), whole + "2 0 obj\n<<", whole + "\0".repeat(5000))
                .map(it -> report.send(lea.learner(), "", it)))
        .containsExactly(400, 400, 400, 204);
  }

  @Test
  void withheldMarkIsSaidToAppearAtTheDeadline() {
    TestMarking report = TestMarking.assign(lea, "WRITTEN", "withholds", "on");
    report.answer(lea, "One");
    report.mark(lea, "adjustment", "8");
    report.release();

    assertThat(ida.body(report.markPage(lea)))
        .has(mainText("is released, and appears at the learner’s deadline"))
        .has(noText("has not been released", "immediately"));
  }

  @Test
  void requestOfALearnerWhoHasLeftIsShownAsUnanswered() {
    TestMarking report = TestMarking.assign(lea, "WRITTEN");
    report.answer(lea, "One");
    report.mark(lea, "adjustment", "8");
    report.release();
    report.requestRegrade(lea);

    lea.learner().post(lea.page() + "/leave");

    assertThat(ida.body(lea.page() + "/threads"))
        .has(mainText("Unanswered, and the learner has left", "See line 3"))
        .has(noText("Answered or resolved"));
  }

  private void submit(TestTerm who, String source) {
    who.waitMinutes(1);
    who.submit(who.learner(), TestTerm.COFFEE, source);
  }

  private int autosave(TestMarking item, String tab, String text) {
    return lea.learner()
        .post(item.path() + "/answer", "text", text, "draftKey", tab, "autosave", "yes")
        .getStatus()
        .value();
  }
}
