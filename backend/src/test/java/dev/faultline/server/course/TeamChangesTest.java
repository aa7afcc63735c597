package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.Html.textOnce;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestChange;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.LearnerSchedule;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class TeamChangesTest {
  private static final String TRANSFER = "rpc/transfer";

  private final TestTerm lea = TestTerm.create(SharedServers.scripted(TestTerm.grader()));
  private final TestTerm max = lea.withNewLearner("Max");
  private final TestTerm zoe = lea.withNewLearner("Zoe");

  @Test
  void moveShowsItsEffectAndCanBeUndoneEvenAfterMovingBack() {
    TestTeams lab = TestTeams.assign(lea, COFFEE);
    lab.form("R", lea, max);
    lab.form("S", zoe);
    String stale = lab.previewMove(lea, "S");
    lea.submit(lea.learner(), COFFEE, RIGHT);

    String preview = lab.previewList("list", lea.course().member().email() + ",S");
    assertThat(preview).has(mainText("R → S"));
    assertThat(TestChange.effectsIn(preview))
        .contains("Lab 1 · Grade: none → 100% Zoe")
        .noneMatch(it -> it.contains("Max"));
    assertThat(lab.apply(stale)).isEqualTo(409);
    assertGrades(lab, 100, 100, 0);
    assertThat(List.of(lab.apply(preview), lab.apply(preview))).containsOnly(303);
    assertGrades(lab, 100, 100, 100);

    String slip = lab.changes().getFirst();
    assertThat(lab.previewMove(lea, "R")).has(links("undo=" + slip));
    lab.form("R", lea);
    String undoing = lab.preview("undo=" + slip);
    assertThat(undoing).has(mainText("undone too"));
    assertThat(TestChange.effectsIn(undoing)).contains("Lab 1 · Grade: 100% → none Zoe");
    lab.undo(slip);
    assertGrades(lab, 100, 100, 0);
    assertThat(lea.teacher().body(lea.page() + "/audit")).has(mainText("back in the team “R”"));
  }

  @Test
  void undoStopsTheTimerThatAMoveStarted() {
    TestTeams lab = TestTeams.assign(lea, COFFEE, "limitMinutes", "10");
    lab.form("R", lea, max);
    lab.form("S", zoe);
    lea.start(lab.id());
    List<LearnerSchedule> before =
        Stream.of(lea, max, zoe).map(it -> it.record(lab.id()).schedule()).toList();

    lab.form("S", lea);
    lea.waitMinutes(20);
    lab.undo(lab.changes().getFirst());

    assertThat(List.of(lea, max, zoe)).map(it -> it.record(lab.id()).schedule()).isEqualTo(before);
  }

  @Test
  void forgottenTeamsAreShownAndCanBeRepairedAfterClosing() {
    TestTeams first = TestTeams.assign(lea, COFFEE);
    TestTeams second = TestTeams.assign(lea, TRANSFER);
    first.form("Blue", lea, max);
    String notice = "/en/assigned?kind=EXERCISE&id=";
    assertThat(lea.learner().body(notice + COFFEE)).has(mainText("A team shares"));
    assertThat(lea.learner().body(notice + TRANSFER))
        .has(mainText("You have no team"))
        .has(links(second.path()));
    assertThat(lea.learner().body(lea.page())).has(textOnce("You have no team"));
    assertThat(lea.teacher().body(lea.page())).has(textOnce("No teams yet"));
    lea.submit(lea.learner(), TRANSFER, RIGHT);
    lea.waitMinutes(70);

    String preview = second.preview("teamsFrom=" + first.id());
    assertThat(TestChange.effectsIn(preview))
        .anyMatch(it -> it.contains("Grade (already closed): 0% → 100%"));
    second.apply(preview);

    assertGrades(second, 100, 100, 0);
  }

  @Test
  void sharedChangeReachesAClosedAssignmentOnlyOnRequest() {
    TestTeams first = TestTeams.assign(lea, COFFEE);
    first.form("Blue", lea);
    TestTeams second =
        TestTeams.assign(
            lea, TRANSFER, "teamsFrom", first.id(), "teamSize", "", "due", lea.in(200));
    first.form("Blue", max);
    List.of(COFFEE, TRANSFER).forEach(it -> lea.submit(lea.learner(), it, RIGHT));
    assertGrades(second, 100, 100, 0);
    lea.waitMinutes(70);

    second.form("", max);
    second.apply(second.previewMove(zoe, "Blue"));
    assertGrades(second, 100, 0, 100);
    assertGrades(first, 100, 100, 0);
    second.apply(second.previewMove(zoe, "Blue&also=" + first.id()));
    assertGrades(first, 100, 100, 100);

    lea.teacher().post(second.path() + "/separation");
    assertThat(first.page()).has(noText("Teams are shared"));
  }

  @Test
  void courseCopySharesTeamsAmongItsOwnAssignments() {
    TestTeams.assign(lea, TRANSFER, "teamsFrom", TestTeams.assign(lea, COFFEE).id());

    String copy =
        String.valueOf(
            lea.teacher()
                .post(lea.page() + "/copy", "title", "Next", "firstDay", "2040-09-03")
                .getResponseHeaders()
                .getLocation());

    String teams = lea.teacher().body(copy).replaceAll("(?s).*href=\"([^\"]+/teams)\".*", "$1");
    assertThat(lea.teacher().body(teams)).has(elements("main:matches(shared with: Lab \\d\\.)"));
  }

  @Test
  void lateJoinIsFlaggedAndDoesNotReachEarlierTeamsOfStaff() {
    TestTeams first = TestTeams.assign(lea, COFFEE);
    first.form("Blue", lea);
    TestTeams second =
        TestTeams.assign(
            lea, TRANSFER, "teamsFrom", first.id(), "learnersFormTeams", "on", "due", lea.in(200));
    TestTeams third =
        TestTeams.assign(lea, "paxos/acceptor", "teamsFrom", first.id(), "due", lea.in(300));
    List.of(COFFEE, TRANSFER).forEach(it -> lea.submit(lea.learner(), it, RIGHT));

    max.learner()
        .post(
            second.path(), "code", Html.first(lea.learner().body(second.path()), "output").text());

    assertGrades(first, 100, 0, 0);
    assertThat(third.page()).has(mainText("Without a team (1): Zoe"));
    assertThat(second.page()).has(mainText("had already submitted"));
    assertThat(lea.teacher().body(lea.page())).has(textOnce("A team needs your review"));
    lea.teacher().post(second.path() + "/acceptance?change=" + second.changes().getFirst());
    assertThat(lea.teacher().body(lea.page())).has(noText("A team needs your review"));
  }

  @Test
  void removedLearnerFreesTheirSeatUntilRestored() {
    TestTeams lab = TestTeams.assign(lea, COFFEE, "teamSize", "2");
    lab.form("R", lea, max);

    lea.teacher().post(max.learnerPage() + "/removal");
    lab.form("R", zoe);
    lea.submit(lea.learner(), COFFEE, RIGHT);
    assertGrades(lab, 100, 0, 100);
    assertThat(lea.teacher().body(lab.path() + "/export")).containsOnlyOnce(",R,removed");

    lea.teacher().post(max.learnerPage() + "/restoration");
    assertGrades(lab, 100, 100, 100);
    assertThat(lab.page()).has(mainText("3 members: move one out"));
    assertThat(lea.teacher().body(lea.page())).has(mainText("A team needs your review"));
  }

  @Test
  void exportImportsAgain() {
    TestTeams first = TestTeams.assign(lea, COFFEE);
    TestTeams second = TestTeams.assign(lea, TRANSFER);
    first.form("=红, \"<b>\"", lea, zoe);
    second.form("Old", max);
    String export = lea.teacher().body(first.path() + "/export");

    second.apply(second.previewList("file", export));

    assertThat(lea.teacher().body(second.path() + "/export")).isEqualTo(export).contains("'=红");
    assertThat(second.previewList("list", "x@example.org,Red"))
        .has(mainText("matches 0"))
        .has(elements("textarea:contains(x@example.org,Red)"));
    assertThat(second.previewList("list", "")).has(mainText("is empty"));
  }

  @Test
  void learnerCannotUseTheRoutesOfStaff() {
    String path = TestTeams.assign(lea, COFFEE, "learnersFormTeams", "on").path();

    assertThat(List.of("/export", "/preview"))
        .map(it -> lea.learner().get(path + it).getStatus().value())
        .containsOnly(404);
    assertThat(List.of("/lists", "/preview", "/separation", "/acceptance"))
        .map(it -> lea.learner().post(path + it).getStatus().value())
        .containsOnly(404);
  }

  private void assertGrades(TestTeams lab, Integer... percents) {
    assertThat(List.of(lea, max, zoe))
        .map(it -> (int) it.record(lab.id()).percent())
        .containsExactly(percents);
  }
}
