package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class SectionsTest {

  private final TestTerm lea = TestTerm.create(SharedServers.scripted(TestTerm.grader()));
  private final TestTerm max = lea.withNewLearner("Maxim");

  @BeforeEach
  void placeLearners() {
    lea.moveToSection("Mon");
    max.moveToSection("Thu");
  }

  @Test
  void sectionHasItsOwnWindowAndRoomCode() {
    String id = assign("assessed", "true", "roomCode", "general");
    lea.setSectionTimes(
        id, "Thu", "opens", lea.in(120), "due", lea.in(180), "roomCode", "thursday");

    assertThat(max.learner().body(max.page())).doesNotContain(id);
    assertThat(max.learner().body(max.page().replace("/en/", "/api/"))).doesNotContain(id);
    assertThat(List.of(start(lea, id, "thursday"), start(lea, id, "general")))
        .containsExactly(400, 303);
    lea.waitMinutes(130);
    assertThat(List.of(start(max, id, "general"), start(max, id, "thursday")))
        .containsExactly(400, 303);
    assertThat(max.learner().body(max.page()))
        .has(elements("#assignment-" + id))
        .has(noText("your extension"))
        .doesNotContain("thursday");
    assertThat(lea.record(id).schedule().resultsAt()).isEqualTo(max.record(id).dueAt());
  }

  @Test
  void moveAfterADeadlineNeitherReopensNorMakesWorkLate() {
    String past = assign();
    String coming = assign("due", lea.in(150));
    lea.waitMinutes(90);
    lea.submit(lea.learner(), COFFEE, RIGHT);
    max.submit(max.learner(), COFFEE, RIGHT);

    lea.moveToSection("thu");
    max.moveToSection("Mon");

    assertThat(List.of(lea.grade(past), max.grade(past))).containsExactly(0.0, 100.0);
    assertThat(lea.record(coming).dueAt()).isAfter(max.record(coming).dueAt());
    assertThat(lea.teacher().body(lea.learnerPage())).has(mainText("Follows the times of “Mon”"));
  }

  @Test
  void learnerWhoIsMatchedLateGetsTheSectionAndTheExcusal() {
    TestTerm zoe = lea.withNewLearner("Zoe");
    String id = assign();
    CourseMember entry =
        CourseMember.unclaimed(
            lea.course().course().id(),
            CourseMember.CourseRole.LEARNER,
            "zoe@roster.invalid",
            "Zoe",
            new CourseMember.RosterIds("7", "", "", "Thu"));
    lea.server().context().getBean(CourseMemberTable.class).insert(entry);
    lea.save("/members/" + entry.id() + "/excusals/" + id, "excused", "yes");
    lea.waitMinutes(90);

    lea.save("/matches", "match", zoe.course().member().id() + ":" + entry.id());

    assertThat(zoe.record(id).dueAt()).isEqualTo(max.record(id).dueAt());
    assertThat(zoe.record(id).isExcused()).isTrue();
  }

  @Test
  void teamKeepsItsLastDeadlineAndWithheldResultsWhenAMemberLeaves() {
    String id = assign("assessed", "true", "teamSize", "2", "withholds", "on");
    lea.moveTo(id, "Red");
    max.moveTo(id, "Red");
    lea.waitMinutes(90);
    lea.submit(lea.learner(), COFFEE, RIGHT);
    assertThat(lea.record(id).schedule()).isEqualTo(max.record(id).schedule());

    assertThat(max.moveTo(id, "")).isEqualTo(303);

    lea.waitMinutes(10);
    assertThat(lea.record(id).isPending()).isTrue();
    lea.waitMinutes(90);
    assertThat(lea.grade(id)).isEqualTo(100);
  }

  @Test
  void erasingATeammateKeepsTheClosedGrade() {
    String id = assign("assessed", "true", "teamSize", "2");
    lea.moveTo(id, "Red");
    max.moveTo(id, "Red");
    lea.waitMinutes(90);
    lea.submit(lea.learner(), COFFEE, RIGHT);
    lea.waitMinutes(100);

    TestAccounts.signedIn(lea.server(), "Ada", AccountRole.ADMINISTRATOR)
        .browser()
        .post(
            "/en/admin/erasure",
            "person",
            max.course().learner().account().id().toString(),
            "reason",
            "Requested");

    assertThat(lea.json("/grades").size()).isOne();
    assertThat(lea.grade(id)).isEqualTo(100);
  }

  @Test
  void extensionStartsFromAnEarlierSectionDeadline() {
    String id = assign();
    lea.setSectionTimes(id, "Mon", "due", lea.in(10));

    lea.extend(id, "due", lea.in(30));

    assertThat(lea.course().course().format(lea.record(id).dueAt())).isEqualTo(lea.in(30));
  }

  @Test
  void openingAfterTheDeadlineIsRefusedAndKeepsTheInput() {
    String id = assign();

    assertThat(
            lea.teacher()
                .post(
                    lea.page() + "/assignments/" + id + "/sections",
                    "section",
                    "Mon",
                    "opens",
                    "2090-01-01T10:00")
                .getResponseBody())
        .has(mainText("“Mon” would be due"))
        .has(elements("[value='2090-01-01T10:00']"));
    assertThat(lea.learner().body(lea.page())).has(elements("#assignment-" + id));
  }

  @Test
  void assistantSeesOnlyTheirSectionAndItsTeams() {
    String id = assign("assessed", "true", "teamSize", "2", "item", "CHECK:" + COFFEE);
    String code = max.submit(max.learner(), COFFEE, RIGHT).replace("/en", lea.page());
    TestTerm assistant = lea.withNewLearner("Tom");
    Browser tom = assistant.learner();
    assistant.saveForLearner("/role", "role", "ASSISTANT");
    assertThat(tom.body(code)).has(mainText("Maxim"));

    assistant.saveForLearner("/assisted-sections", "section", "Mon");

    assertThat(
            List.of(
                code,
                max.learnerPage(),
                max.learnerPage() + "/total",
                max.checkPage(id) + "/key/" + max.course().member().id()))
        .map(it -> tom.get(it).getStatus().value())
        .containsOnly(404);
    assertThat(List.of(code + "/comments", max.learnerPage() + "/overrides/" + id))
        .map(it -> tom.post(it, "comment", "Hi").getStatus().value())
        .containsOnly(404);
    for (String list :
        List.of(
            lea.page() + "/gradebook",
            lea.page() + "/gradebook.csv?unfinished=true",
            lea.page() + "/progress",
            lea.teamsPage(id),
            lea.teamsPage(id) + "/export",
            lea.page().replace("/en/", "/api/") + "/grades")) {
      assertThat(tom.body(list)).as(list).containsPattern("\\bLea\\b").doesNotContain("Maxim");
      String filtered = list + (list.contains("?") ? "&" : "?") + "section=Thu";
      assertThat(tom.body(filtered)).as(list).doesNotContain("Maxim");
      assertThat(lea.teacher().body(filtered))
          .as(list)
          .contains("Maxim")
          .doesNotContain(">Lea<", ",Lea", "\"Lea\"");
    }
    assertThat(tom.body(lea.page() + "/audit")).has(mainText("For Lea")).doesNotContain("Maxim");
    assertThat(tom.body(lea.page() + "/submissions.zip")).doesNotContain("/submissions/");
    lea.moveTo(id, "Red");
    max.moveTo(id, "Red");
    assertThat(tom.body(code)).has(mainText("Maxim"));
  }

  @Test
  void copyHasCategoriesAndSectionTimesWithNewCodes() {
    lea.save(
        "/categories",
        "name1",
        "Labs",
        "weight1",
        "40",
        "name2",
        "Exams",
        "weight2",
        "60",
        "save",
        "yes");
    String id = assign("assessed", "true", "roomCode", "general", "category", "Exams");
    lea.setSectionTimes(id, "Thu", "due", lea.in(180), "roomCode", "thursday");

    String copy =
        String.valueOf(
            lea.teacher()
                .post(lea.page() + "/copy", "title", "Next", "firstDay", "2090-01-01")
                .getResponseHeaders()
                .getLocation());

    String exam =
        copy
            + "/assignments/"
            + JsonMapper.shared()
                .readTree(lea.teacher().body(copy.replace("/en/", "/api/")))
                .at("/assignments/0/id")
                .asString();
    assertThat(lea.teacher().body(exam)).has(elements("option[selected][value=Exams]"));
    assertThat(lea.teacher().body(exam + "/sections"))
        .has(mainText("Thu"))
        .has(elements("[value^=2090-01]"))
        .has(elements("[value~=^[0-9a-f]{8}$]"))
        .doesNotContain("thursday");
  }

  /// Due in one hour, and in three for the section Thu.
  private String assign(String... fields) {
    String id = lea.assign("EXERCISE:" + COFFEE, fields);
    lea.setSectionTimes(id, "Thu", "due", lea.in(180));
    return id;
  }

  private static int start(TestTerm who, String id, String code) {
    return who.learner()
        .post(who.page() + "/assignments/" + id + "/start", "roomCode", code)
        .getStatus()
        .value();
  }
}
