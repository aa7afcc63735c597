package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.ExerciseStageText;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.learning.submission.VerdictTable;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.grade.ItemAttempt;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Revealed solutions and starting code earn nothing. These tests use the real grader.
@Tag("integration")
class EarnedMarksTest {
  private static final String PUZZLE = "hello-fault/told-twice";

  private final TestServer server = SharedServers.real();
  private final TestTerm term = TestTerm.create(server);
  private final Browser learner = term.learner();
  private final CourseCatalogue site =
      server.context().getBean(ContentSnapshotHolder.class).current().catalogue();

  @Test
  void revealingEveryStageEarnsNothing() {
    Exercise coffee = site.exercise(TestTerm.COFFEE).orElseThrow();
    String lab = term.assign("EXERCISE:" + coffee.id());
    String page = submit(coffee, coffee.starter());
    assertThat(learner.body(page)).has(mainText("no longer earns points"));

    for (ExerciseStageText stage : coffee.stages()) {
      learner.post(page + "/solution");
      page = submit(coffee, stage.solution().orElseThrow().text());
      assertThat(term.grade(lab)).isZero();
    }

    assertThat(term.record(lab).items().getFirst().passingSubmission()).isPresent();
    assertThat(learner.body(term.page())).has(mainText("It earns 0%"));
    assertThat(term.teacher().body(term.page() + "/solution-use"))
        .has(mainText(term.course().member().name()));
  }

  @Test
  void oneRevealCostsOnlyItsStageAndOnlyLaterWork() {
    Exercise coffee = site.exercise(TestTerm.COFFEE).orElseThrow();
    String lab = term.assign("EXERCISE:" + coffee.id());
    String failure = submit(coffee, coffee.stages().getFirst().solution().orElseThrow().text());
    double before = term.grade(lab);

    learner.post(failure + "/solution");
    assertThat(term.grade(lab)).isEqualTo(before).isPositive();
    submit(coffee, coffee.right().getFirst().text());

    assertThat(term.grade(lab)).isStrictlyBetween(before, 100.0);
  }

  @Test
  void startingCodeEarnsNothingAndAFullSolutionEverything() {
    Exercise exercise = site.exercise("monolith/bulkhead").orElseThrow();
    String lab = term.assign("EXERCISE:" + exercise.id());

    submit(exercise, exercise.starter());
    ItemAttempt starter = term.record(lab).items().getFirst().counted().orElseThrow();
    assertThat(starter.verdictScore()).isPositive();
    assertThat(starter.score()).isZero();

    submit(exercise, exercise.reference().text());
    assertThat(term.grade(lab)).isEqualTo(100);
  }

  @ParameterizedTest
  @CsvSource({"true, true, 0", "true, false, 0", "false, false, 100"})
  void puzzleEarnsNothingAfterItsReveal(boolean revealsFirst, boolean isAssessed, double grade) {
    String path = "/en/exercises/" + PUZZLE;
    String replay =
        String.valueOf(server.browser().post(path + "/reveal").getResponseHeaders().getLocation());
    if (revealsFirst) {
      learner.post(path + "/reveal");
    }
    String lab = term.assign("PUZZLE:" + PUZZLE, "assessed", String.valueOf(isAssessed));

    String token = replay.substring(replay.lastIndexOf('/') + 1, replay.indexOf('?'));
    assertThat(learner.post(path + "/solutions", "token", token).getStatus().value())
        .isEqualTo(303);
    learner.post(path + "/reveal");

    assertThat(term.grade(lab)).isEqualTo(grade);
    term.saveForLearner("/removal");
    assertThat(term.grade(lab)).isEqualTo(grade);
  }

  private String submit(Exercise exercise, String source) {
    UUID id = learner.submitForId(exercise.id(), source);
    TestServer.await(() -> server.context().getBean(VerdictTable.class).latest(id).isPresent());
    return "/en/submissions/" + id;
  }
}
