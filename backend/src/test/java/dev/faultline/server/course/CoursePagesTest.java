package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.mainTextInOrder;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.WithServer;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.reactive.server.EntityExchangeResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class CoursePagesTest extends WithServer {

  @Test
  void learnerJoinsByTheLinkUntilItIsReplaced() {
    TestCourse course = TestCourse.create(server);
    String link = "/en/join/" + course.course().joinCode();
    Browser early = TestAccounts.signedIn(server, "Early", AccountRole.LEARNER).browser();

    assertThat(server.browser().get(link).getResponseHeaders().getLocation())
        .asString()
        .startsWith("/en/sign-in?next=%2Fen%2Fjoin%2F");
    early.post(link);
    course.instructor().browser().post(page(course) + "/join-link");

    assertThat(early.body(page(course))).has(mainText("Week 1")).doesNotContain("/join/");
    assertThat(
            TestAccounts.signedIn(server, "Late", AccountRole.LEARNER)
                .browser()
                .post(link)
                .getStatus()
                .value())
        .isEqualTo(404);
  }

  @Test
  void learnerWithoutAGradeHasNoTotal() {
    TestTerm term = TestTerm.create(server);
    String assignment = term.course().assignment().id().toString();

    assertThat(term.learner().body(term.page()))
        .has(mainText("No grade counts"))
        .has(noText("Total so far"));
    assertThat(term.json("/grades").path(0).path("total").isNull()).isTrue();
    term.override(assignment, "0");
    assertThat(term.learner().body(term.page())).has(mainText("Total so far: 0%"));
    assertThat(term.json("/grades").path(0).path("total").isNumber()).isTrue();
    term.saveForLearner("/excusals/" + assignment, "excused", "yes");
    assertThat(term.json("/grades").path(0).path("total").isNull()).isTrue();
  }

  @Test
  void coursePageBeginsWithAnEmptyCategoryAndShowsEachAssignmentsCategory() {
    TestTerm term = TestTerm.create(server);

    term.save(
        "/categories",
        "name1",
        "Labs",
        "weight1",
        "30",
        "name2",
        "Exams",
        "weight2",
        "70",
        "save",
        "yes");

    assertThat(term.teacher().body(term.page()))
        .has(mainTextInOrder("Needs attention", "“Exams” has no assignment", "Week 1", "Labs · "))
        .has(noText("“Labs” has no"));
    term.assign("QUIZ:" + TestTerm.QUIZ, "category", "Exams");
    assertThat(term.teacher().body(term.page())).has(noText("has no assignment"));
  }

  @Test
  void lateWorkIsPenalisedUnlessExtended() {
    TestCourse course = TestCourse.create(server);
    Browser teacher = course.instructor().browser();
    Browser learner = course.learner().browser();
    String assignment = page(course) + "/assignments/" + course.assignment().id();
    teacher.post(
        assignment,
        "title",
        "Week 1",
        "opens",
        "2020-01-01T00:00",
        "due",
        local(course, -30),
        "lateDays",
        "3",
        "latePercent",
        "10",
        "item",
        "EXERCISE:paxos/acceptor");
    learner.get(
        "/en/submissions/" + learner.submitForId("paxos/acceptor", "class A {}") + "/events");

    String late = learner.body(page(course));
    teacher.post(
        assignment + "/extensions",
        "member",
        course.member().id().toString(),
        "due",
        local(course, 1));

    assertThat(late).has(mainText("8 / 10", "2 days late"));
    assertThat(learner.body(page(course)))
        .has(mainText("10 / 10", "extension"))
        .has(noText("days late"));
    assertThat(teacher.body(assignment)).has(mainText(course.member().name()));
  }

  @Test
  void solvedQuizEarnsItsPoints() {
    TestCourse course = TestCourse.create(server);
    Browser learner = course.learner().browser();
    course
        .instructor()
        .browser()
        .post(
            page(course) + "/assignments",
            "title",
            "Reading",
            "due",
            local(course, 1),
            "item",
            "QUIZ:hello-fault/duplicate-request",
            "item",
            "PUZZLE:hello-fault/told-twice");

    learner.post("/en/quizzes/hello-fault/duplicate-request", "answer", "2");

    assertThat(learner.body(page(course))).has(mainText("1 / 1", "0 / 3", "25%"));
  }

  @Test
  void rejectedAssignmentFormKeepsInput() {
    TestCourse course = TestCourse.create(server);

    EntityExchangeResult<String> page =
        course
            .instructor()
            .browser()
            .post(
                page(course) + "/assignments",
                "title",
                "<Week 2>",
                "due",
                "2020-01-01T00:00",
                "item",
                "EXERCISE:paxos/node",
                "EXERCISE:paxos/node",
                "77");

    assertThat(page.getStatus().value()).isEqualTo(400);
    assertThat(page.getResponseBody())
        .has(mainText("2020-01-01 00:00 is before"))
        .has(elements("[value='<Week 2>']", "[value=77]"));
  }

  @Test
  void apiHidesFutureAssignmentsAndOtherLearners() {
    TestCourse course = TestCourse.create(server);
    String api = "/api/courses/" + course.course().id();
    Browser other = TestAccounts.signedIn(server, "Other", AccountRole.LEARNER).browser();
    other.post("/en/join/" + course.course().joinCode());
    String future =
        "{\"title\": \"Exam\", \"opens\": \"2199-01-01T00:00\", \"due\": \"2199-01-02T00:00\", \"weight\": 3, \"items\": [{\"id\": \"%s\", \"points\": 5}]}";

    EntityExchangeResult<String> unknown =
        course
            .instructor()
            .browser()
            .sendJson("POST", api + "/assignments", future.replace("%s", "paxos/none"));
    course
        .instructor()
        .browser()
        .sendJson("POST", api + "/assignments", future.replace("%s", "paxos/node"));

    assertThat(unknown.getResponseBody()).contains("paxos/none");
    assertThat(course.instructor().browser().body(api))
        .contains("Exam", "\"weight\":3", "\"opensAt\":\"2198-12-31T16:00:00Z\"", "/join/");
    assertThat(other.body(api)).contains("Week 1").doesNotContain("Exam", "/join/");
    assertThat(other.body(api + "/grades")).contains("Other").doesNotContain("Lea\"");
    assertThat(other.body(page(course))).doesNotContain("Exam");
  }

  @Test
  void apiKeepsEverySettingAndShowsNoRoomCode() {
    TestCourse course = TestCourse.create(server);
    String api = "/api/courses/" + course.course().id();
    Browser teacher = course.instructor().browser();
    String settings =
        """
        {"weight": 3, "withholds": true, "assessed": true, "acceptsPublicItems": true,
         "maxAttempts": 2, "limitMinutes": 30, "teamSize": 4, "learnersFormTeams": true,
         "keepsSolutionsClosed": true, "closesPractice": false\
        """;
    String rest =
        """
        , "title": "Exam", "due": "2199-01-02T00:00", "roomCode": "open-sesame",
          "items": [{"id": "paxos/node"}]}\
        """;

    teacher.sendJson("POST", api + "/assignments", settings + rest);
    String refusal =
        teacher
            .sendJson("POST", api + "/assignments", settings.replace("false", "\"maybe\"") + rest)
            .getResponseBody();

    JsonNode exam = JsonMapper.shared().readTree(teacher.body(api)).path("assignments").path(1);
    assertThat(exam.properties())
        .containsAll(
            JsonMapper.shared().readTree(settings + ", \"supervised\": true}").properties());
    assertThat(exam.toString()).doesNotContain("roomCode", "open-sesame");
    assertThat(refusal).contains("closesPractice", "maybe");
  }

  @Test
  void idsOfAnotherCourseAreNotFound() {
    TestCourse own = TestCourse.create(server);
    TestCourse other = TestCourse.create(server);
    Browser teacher = own.instructor().browser();
    String assignments = page(own) + "/assignments/";

    assertThat(
            teacher.post(assignments + other.assignment().id() + "/deletion").getStatus().value())
        .isEqualTo(404);
    assertThat(
            teacher
                .post(
                    assignments + own.assignment().id() + "/extensions",
                    "member",
                    other.member().id().toString(),
                    "due",
                    "2199-01-01T00:00")
                .getStatus()
                .value())
        .isEqualTo(404);
  }

  @Test
  void courseIsDeletedOnlyWithItsTitle() {
    TestCourse course = TestCourse.create(server);
    Browser teacher = course.instructor().browser();
    teacher.post(page(course) + "/join-link");

    teacher.post(page(course) + "/deletion", "title", "Distributed");
    assertThat(teacher.body("/en/courses")).has(mainText("Distributed Systems"));
    teacher.post(page(course) + "/deletion", "title", "Distributed Systems");
    assertThat(teacher.body("/en/courses")).has(noText("Distributed Systems"));
  }

  private static String page(TestCourse course) {
    return "/en/courses/" + course.course().id();
  }

  private static String local(TestCourse course, int hoursFromNow) {
    return course
        .course()
        .format(
            server.context().getBean(Clock.class).instant().plus(Duration.ofHours(hoursFromNow)));
  }
}
