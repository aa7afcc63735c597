package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.QUIZ;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.learning.coursework.ItemKey;
import dev.faultline.learning.coursework.ItemKind;
import dev.faultline.learning.coursework.NewAttempt;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.MemberItem;
import dev.faultline.teaching.course.WorkRecorder;
import dev.faultline.teaching.course.grade.ReviewReason;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Marks that the server cannot tell, how staff enter them, and what the exports show meanwhile.
@Tag("slow")
class WaitingMarksTest {
  private static final String CHECK = "CHECK:" + COFFEE;

  private final TestTerm term = TestTerm.create(SharedServers.scripted(TestTerm.grader()));
  private final TestTerm max = term.withNewLearner("Max");
  private final Browser teacher = term.teacher();
  private final String list = term.page() + "/waiting";

  @Test
  void checkWithoutAPassHasNoNumberUntilStaffEnterOne() {
    String id = assignCheck();
    term.submit(term.learner(), COFFEE, WRONG);
    max.submit(max.learner(), COFFEE, RIGHT);
    assertThat(teacher.body(list)).has(mainText("No mark waits"));
    term.waitMinutes(70);
    term.submit(term.learner(), COFFEE, RIGHT);

    assertThat(summaries(id)).containsExactly("?", "0");
    assertThat(csv("moodle")).contains("Lea,,100.00,,\r\n", "Max,0.00,100.00,,50.00");
    assertThat(csv("canvas")).contains(term.course().member().email() + ",,,10.00,");
    assertThat(term.json("/grades").get(0).toString())
        .contains("\"total\":null", "\"percent\":null", "\"waitsForStaff\":true");
    assertThat(term.learner().body(term.page()))
        .has(mainText("total waits", "? / 5", "staff will decide"));
    assertThat(teacher.body(term.page())).has(links(list));
    assertThat(teacher.body(list))
        .has(mainText("no full pass"))
        .has(links(term.checkPage(id) + "/key/" + term.course().member().id()));

    assertThat(teacher.post(list, field(term, id), "sixty", "reason", " ").getResponseBody())
        .has(elements("[data-for='" + field(term, id) + "']", "[data-for=reason]"));
    teacher.post(list, field(term, id), "60", "reason", "Oral");
    assertThat(csv("moodle")).contains("Lea,60.00,100.00,,80.00");
    assertThat(teacher.body(term.page() + "/audit")).has(mainText("to 60%: Oral"));
  }

  @Test
  void listSavesAllOrNothingAndKeepsAColleaguesMark() {
    String id = assignCheck();
    term.waitMinutes(70);

    assertThat(
            teacher
                .post(list, field(term, id), "60", field(max, id), "6o", "reason", "Oral")
                .getResponseBody())
        .has(mainText("“6o” is not a grade"))
        .has(elements("[value=60]"));
    assertThat(summaries(id)).containsExactly("?", "?");
    for (int click = 0; click < 2; click++) {
      assertThat(
              teacher
                  .post(
                      list,
                      field(term, id),
                      "60",
                      field(max, id),
                      "",
                      "mark:" + id + ":" + CHECK,
                      "0",
                      "reason",
                      "Oral")
                  .getStatus()
                  .value())
          .isEqualTo(303);
    }
    assertThat(teacher.post(list, field(term, id), "10", "reason", "Stale").getResponseBody())
        .has(mainText("no longer waits"));
    assertThat(summaries(id)).containsExactly("60*", "0*");
  }

  @Test
  void teammateWhoNeverEnteredTheRoomCodeWaits() {
    String id = answerWithoutMax();

    assertThat(summaries(id)).containsExactly("100", "?");
    assertThat(teacher.body(list)).has(mainText("never entered the room code", "would earn 100%"));
    term.override(id, "90", "team", "true");
    assertThat(summaries(id)).containsExactly("90*", "?");
  }

  @Test
  void roomCodeAfterTheTeamsTimeAdmitsNobody() {
    String id = assignToTeam("roomCode", "Blue heron", "limitMinutes", "5");
    String page = term.page() + "/assignments/" + id;
    term.learner().post(page + "/start", "roomCode", "Blue heron");
    term.learner().post("/en/quizzes/" + QUIZ, "answer", "2");
    assertThat(teacher.body(term.page() + "/gradebook")).has(elementWithText("b", "0…"));
    term.waitMinutes(10);
    max.learner().post(page + "/start", "roomCode", "Blue heron");
    term.waitMinutes(60);

    assertThat(summaries(id)).containsExactly("100", "?");
    assertThat(teacher.body(page)).has(mainText("If you remove the room code"));
  }

  @Test
  void checkStillWaitsWhenAMoveBringsThePass() {
    String work =
        term.assign("EXERCISE:" + COFFEE, "assessed", "true", "teamSize", "2", "due", term.in(200));
    String id = term.assign(CHECK, "assessed", "true", "roomCode", "Blue heron");
    term.moveTo(work, "Red");
    term.submit(term.learner(), COFFEE, RIGHT);
    max.learner().post(term.page() + "/assignments/" + id + "/start", "roomCode", "Blue heron");
    term.waitMinutes(70);
    max.moveTo(work, "Red");

    assertThat(summaries(id)).containsExactly("0", "?");
    assertThat(teacher.body(list)).has(mainText("never began the check"));
  }

  @Test
  void marksFromBeforeTheUpgradeStayAndAreListed() {
    String check = assignCheck();
    term.server()
        .context()
        .getBean(WorkRecorder.class)
        .addAssessed(
            new MemberItem(
                term.course().member().id(),
                UUID.fromString(check),
                new ItemKey(ItemKind.CHECK, COFFEE)),
            new NewAttempt(
                new ItemKey(ItemKind.CHECK, COFFEE),
                term.server().clock().instant(),
                Optional.empty(),
                100,
                ""),
            /* isWaived= */ true);
    String quiz = answerWithoutMax();

    term.upgradeNow();

    assertThat(summaries(check)).containsExactly("100†", "0†");
    assertThat(summaries(quiz)).containsExactly("100", "100†");
    assertThat(csv("moodle")).contains("Lea,100.00,100.00,,,100.00");
    assertThat(teacher.body(list))
        .has(mainText("gave 100% automatically", "gave 0% automatically"));
    assertThat(teacher.body(term.page() + "/gradebook"))
        .has(mainText("wait for staff: 3", "left out of these files"));
  }

  @Test
  void revokedExtensionDoesNotSilentlyLoseAReplacedSubmission() {
    String id = term.assign("EXERCISE:" + COFFEE, "assessed", "true", "withholds", "on");
    term.submit(term.learner(), COFFEE, RIGHT);
    term.extend(id, "due", term.in(200));
    term.waitMinutes(70);
    term.submit(term.learner(), COFFEE, WRONG);

    term.extend(id, "complete", "yes", "due", "");

    assertThat(term.record(id).items().getFirst().review()).contains(ReviewReason.REPLACED);
  }

  @Test
  void teamOverrideLeavesAMembersOwn() {
    String id = assignToTeam();

    term.override(id, "80", "team", "true");
    assertThat(summaries(id)).containsExactly("80*", "80*");
    max.override(id, "30");
    term.override(id, "90", "team", "true");
    assertThat(summaries(id)).containsExactly("90*", "30*");
    assertThat(teacher.body(term.learnerPage()))
        .has(mainText("whole team"))
        .has(elements("p:has(a:matches(^Max$)):contains(Max 30*)"));
  }

  @Test
  void missingWorkIsEmptyUntilTheLearnersOwnDeadline() {
    term.override(term.course().assignment().id().toString(), "80");
    String id = term.assign("QUIZ:" + QUIZ);
    term.extend(id, "due", term.in(120));
    term.waitMinutes(70);

    assertThat(csv("moodle")).contains("Lea,,80.00,80.00", "Max,0.00,,0.00");
    assertThat(csv("canvas")).contains(",,,80.00");
    assertThat(term.json("/grades").get(0).toString())
        .contains("\"total\":80.0", "\"notDue\":true");
    term.waitMinutes(60);
    assertThat(csv("moodle")).contains("Lea,0.00,80.00,40.00");
  }

  @Test
  void teamOverrideLeavesOutARemovedLearner() {
    String id = assignToTeam();
    teacher.post(max.learnerPage() + "/removal");

    term.override(id, "80", "team", "true");

    assertThat(summaries(id)).containsExactly("80*", "–");
  }

  @Test
  void exportsMarkARemovedLearner() {
    teacher.post(max.learnerPage() + "/removal");

    assertThat(csv("moodle")).contains("Total,Status", "Lea,,,active", "Max,,,removed");
    assertThat(csv("canvas")).contains("Max (removed),", "Lea,");
  }

  private String assignCheck() {
    term.assign("EXERCISE:" + COFFEE, "due", term.in(200));
    return term.assign(CHECK, "assessed", "true");
  }

  private String assignToTeam(String... fields) {
    String id =
        term.assign(
            "QUIZ:" + QUIZ,
            Stream.concat(Stream.of("assessed", "true", "teamSize", "2"), Stream.of(fields))
                .toArray(String[]::new));
    term.moveTo(id, "Red");
    max.moveTo(id, "Red");
    return id;
  }

  private String answerWithoutMax() {
    String id = assignToTeam("roomCode", "Blue heron");
    term.learner().post(term.page() + "/assignments/" + id + "/start", "roomCode", "Blue heron");
    term.learner().post("/en/quizzes/" + QUIZ, "answer", "2");
    term.waitMinutes(70);
    return id;
  }

  private List<String> summaries(String id) {
    return List.of(term.record(id).summary(), max.record(id).summary());
  }

  private String csv(String format) {
    return teacher.body(term.page() + "/gradebook.csv?unfinished=true&format=" + format);
  }

  private static String field(TestTerm who, String id) {
    return "mark:" + id + ":" + CHECK + ":" + who.course().member().id();
  }
}
