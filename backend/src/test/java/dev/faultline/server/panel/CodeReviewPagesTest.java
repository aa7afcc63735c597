package dev.faultline.server.panel;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Puzzle;
import dev.faultline.engine.spring.script.Disturbance;
import dev.faultline.engine.spring.script.Move;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.replay.ShareLinkToken;
import dev.faultline.testing.SelectedLessons;
import dev.faultline.tidy.Shipped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Approving and rejecting code reviews.
@Tag("integration")
class CodeReviewPagesTest {

  /// These two change the same service, and have the same requests.
  private static final String CORRECT = "saga/review-3";

  private static final String WRONG = "saga/review-1";

  private final TestTerm term = TestTerm.create(SharedServers.real());
  private final Browser learner = term.learner();

  @Test
  void rightApprovalEarnsTheMarkAndStatesTheBounds() {
    String lab = term.assign("PUZZLE:" + CORRECT);

    answer(CORRECT, List.of());
    String page = answer(CORRECT, List.of());

    assertThat(page).has(mainText("this change is correct", "at most 2 calls go out of turn"));
    assertThat(term.grade(lab)).isEqualTo(100);
  }

  @Test
  void rejectionEarnsTheMarkAndALaterApprovalDoesNoHarm() {
    String lab = term.assign("PUZZLE:" + WRONG);

    answer(WRONG, review(WRONG).shortestSolution());

    assertThat(answer(WRONG, List.of())).has(mainText("you rejected this change"));
    assertThat(term.grade(lab)).isEqualTo(100);
  }

  @Test
  void wrongApprovalShowsTheMissedRunAndIsFinal() {
    String lab = term.assign("PUZZLE:" + WRONG);

    assertThat(answer(WRONG, List.of()))
        .has(mainText("Missed:", "A wrong refund: order 1", "The run above is the shortest"));

    assertThat(answer(WRONG, review(WRONG).shortestSolution())).has(mainText("Missed:"));
    assertThat(term.grade(lab)).isZero();
    assertThat(learner.body("/en/exercises/" + WRONG + "/best")).contains("bug missed");
    assertThat(learner.body("/en/mine")).contains("bug missed");
  }

  @Test
  void newVisitorIsLedToTheMissedRun() {
    EntityExchangeResult<String> approval =
        term.server()
            .browser()
            .post("/en/exercises/" + WRONG + "/solutions", "token", token(WRONG, List.of()));

    assertThat(String.valueOf(approval.getResponseHeaders().getLocation()))
        .contains(token(WRONG, review(WRONG).shortestSolution()));
  }

  @Test
  void assessmentWithholdsTheMissedRun() {
    String exam = term.assign("PUZZLE:" + WRONG, "assessed", "true");

    assertThat(answer(WRONG, List.of()))
        .has(mainText("Missed:", "Your course withholds"))
        .has(noText("A wrong refund"))
        .doesNotContain(token(WRONG, review(WRONG).shortestSolution()));

    answer(WRONG, review(WRONG).shortestSolution());
    assertThat(term.grade(exam)).isZero();
  }

  @Test
  void reviewIsClosedWhileItsExerciseIsAssessed() {
    term.assign("EXERCISE:saga/cancel-or-pay", "assessed", "true");

    assertThat(learner.get("/en/explore/" + token(WRONG, List.of())).getStatus().value())
        .isEqualTo(403);
  }

  @Test
  void manyFaultsDoNotRejectACorrectChange() {
    List<ManualAction> moves = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      moves.add(new ManualAction.Ask(i, 0, new Move.Disturb(2, 0, Disturbance.Kind.FAIL).text()));
    }
    moves.add(new ManualAction.Heal(moves.size()));

    assertThat(post(CORRECT, moves).getStatus().value()).isEqualTo(422);
    assertThat(learner.body("/en/explore/" + token(CORRECT, moves.subList(0, 1))))
        .has(noElement(".step-offer details"));
  }

  @Test
  void nothingButTheChangeDiffersBeforeTheAnswer() {
    Map<String, String> firstOfExercise = new HashMap<>();
    for (Puzzle review : Shipped.catalogue().puzzles()) {
      review
          .review()
          .filter(_ -> SelectedLessons.include(review.id()))
          .ifPresent(it -> {
            String page = withoutTheChange(review.id());
            assertThat(page)
                .as(review.id())
                .isEqualTo(firstOfExercise.computeIfAbsent(it.exerciseId(), _ -> page));
          });
    }
    for (String id : List.of(CORRECT, WRONG)) {
      assertThat(learner.post("/en/exercises/" + id + "/reveal").getStatus().value())
          .isEqualTo(404);
      assertThat(learner.get("/en/exercises/" + id + "/best").getStatus().value()).isEqualTo(204);
    }
  }

  @Test
  void firstTapShowsTheCallsAndDoesNotSpoilARejection() {
    String start = "/en/explore/" + token(WRONG, List.of());
    String begin = Html.first(learner.body(start), ".change-begin button").val();
    List<ManualAction> moves = new ArrayList<>(List.of(new ManualAction.Ask(0, 0, "begin")));
    moves.add(
        new ManualAction.Ask(1, 0, new Move.Disturb(2, 0, Disturbance.Kind.LOSE_REPLY).text()));
    moves.add(new ManualAction.Heal(2));

    assertThat(learner.body(start + "/do?part&act=" + begin.replace(" ", "+")))
        .has(elements(".step-offer"));
    assertThat(answer(WRONG, moves)).has(mainText("you rejected this change"));
  }

  @Test
  void routeLeadsToTheReviews() {
    assertThat(learner.body("/en/routes/work")).has(links("/en/exercises/saga/review-1"));
  }

  /// The page's markup, less the change's text, code, requests and name.
  private String withoutTheChange(String id) {
    String token = token(id, List.of());
    Document page = Html.parse(learner.body("/en/explore/" + token));
    page.select(
            "title, [property=og:title], .back, h1, blockquote, .change-files, p > code, [name=_csrf]")
        .remove();
    return page.html().replace(token, "").replace(id, "").replaceAll("\\s+", "");
  }

  /// Posts an answer, and returns the page that follows.
  private String answer(String id, List<ManualAction> moves) {
    String next = String.valueOf(post(id, moves).getResponseHeaders().getLocation());
    return learner.body(next.replace("#verdict", ""));
  }

  private EntityExchangeResult<String> post(String id, List<ManualAction> moves) {
    return learner.post("/en/exercises/" + id + "/solutions", "token", token(id, moves));
  }

  private static String token(String id, List<ManualAction> moves) {
    Puzzle review = review(id);
    return new ShareLinkToken.Panel(
            review.strategy().spec().engine(),
            review.strategy().spec().engineVersion(),
            new ShareLinkToken.Base.Preset(review.preset()),
            new ShareLinkToken.StrategyRef.Author(id, review.strategy().fingerprint()),
            moves)
        .encode();
  }

  private static Puzzle review(String id) {
    return Shipped.catalogue().puzzle(id).orElseThrow();
  }
}
