package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.tidy.Shipped;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What each staff role can do.
@Tag("slow")
class CourseStaffTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser teacher = term.teacher();
  private final Browser learner = term.learner();

  @Test
  void onlyTheOwnerCanTransferTheCourse() {
    String owner =
        term.page()
            + "/members/"
            + server
                .context()
                .getBean(CourseMemberTable.class)
                .withAccount(term.course().course().id(), term.course().instructor().account().id())
                .orElseThrow()
                .id();
    teacher.post(term.learnerPage() + "/role");

    assertThat(learner.post(owner + "/role").getStatus().value()).isEqualTo(403);
    assertThat(learner.post(owner + "/removal").getStatus().value()).isEqualTo(403);
    assertThat(
            learner
                .post(term.page() + "/deletion", "title", "Distributed Systems")
                .getStatus()
                .value())
        .isEqualTo(404);
    teacher.post(term.learnerPage() + "/role", "role", "OWNER");
    assertThat(teacher.post(term.learnerPage() + "/role").getStatus().value()).isEqualTo(403);
    learner.post("/en/mine/deletion", "sure", "yes");
    assertThat(term.json("").path("owner").asBoolean()).isTrue();
    term.signIn(learner).post(term.joinLink());
    assertThat(learner.get(term.page() + "/gradebook").getStatus().value()).isEqualTo(404);
  }

  @Test
  void assistantReviewsButDoesNotEdit() {
    teacher.post(term.learnerPage() + "/role", "role", "ASSISTANT");

    for (String route : List.of("", "/progress", "/violations", "/gradebook", "/audit")) {
      assertThat(learner.body(term.page() + route))
          .as(route)
          .has(links("/gradebook"))
          .has(noLink("/regrade"))
          .doesNotContain("/join/");
    }
    for (String route :
        List.of(
            "/settings", "/assignments", "/join-link", "/regrade", "/copy", "/content/lessons")) {
      assertThat(learner.post(term.page() + route, "title", "Mine").getStatus().value())
          .isEqualTo(404);
    }
  }

  @Test
  void itemOverrideAndCommentReachTheLearner() {
    String lab = term.assign("EXERCISE:" + COFFEE, "item", "EXERCISE:paxos/node");
    String code = term.submit(learner, COFFEE, WRONG).replace("/en", term.page());

    teacher.post(
        term.learnerPage() + "/overrides/" + lab,
        "item",
        "EXERCISE:" + COFFEE,
        "percent",
        "50",
        "reason",
        "Right idea");
    teacher.post(code + "/comments", "comment", "Use <ids>");

    assertThat(term.grade(lab)).isEqualTo(25);
    assertThat(learner.body(term.page()))
        .has(mainText("5 / 10", "Right idea"))
        .has(mainText("Use <ids>"));
    assertThat(teacher.body(code)).has(mainText("Use <ids>")).has(noText("matches a published"));
    assertThat(teacher.body(term.page() + "/audit")).has(mainText(COFFEE, "from 0% to 50%"));
  }

  @Test
  void disguisedSolutionIsFlagged() {
    term.assign("EXERCISE:" + COFFEE);
    String reference = Shipped.catalogue().exercise(COFFEE).orElseThrow().reference().text();

    for (String copy :
        List.of(reference.replace("context", "/* mine */ c"), reference + "class Extra {}")) {
      assertThat(teacher.body(term.submit(learner, COFFEE, copy).replace("/en", term.page())))
          .has(mainText("matches a published solution"));
    }
    assertThat(teacher.body(term.page() + "/progress")).has(mainText("✓⚑"));
  }

  @Test
  void copyKeepsWeekdaysAndHasItsOwnLessons() {
    TestAuthor author = TestAuthor.withLesson(server);
    author.publish();
    TestTerm old = new TestTerm(server, author.course());
    old.teacher().post(old.page() + "/settings", "title", "Winter", "timeZone", "Europe/Berlin");
    old.assign(
        "QUIZ:" + author.published() + "/first",
        "assessed",
        "true",
        "opens",
        "2020-01-06T08:00",
        "due",
        "2020-01-12T23:59");

    String copy =
        String.valueOf(
            old.teacher()
                .post(old.page() + "/copy", "title", "Summer", "firstDay", "2020-07-01")
                .getResponseHeaders()
                .getLocation());
    old.teacher().post(old.page() + "/deletion", "title", "Winter");

    assertThat(copy).startsWith("/en/courses/");
    assertThat(old.teacher().body(copy))
        .has(mainText("Due 2020-07-12 23:59", "Assessed"))
        .has(noText("cannot open all"));
    assertThat(old.teacher().body(copy + "/gradebook")).has(mainText("no learners"));
  }

  @Test
  void passingACoursesExerciseDoesNotCompleteEveryLesson() {
    TestAuthor author = TestAuthor.withLesson(server);
    author.publish();
    Browser member = author.course().learner().browser();

    term.submit(member, author.published() + "/call", RIGHT);

    assertThat(member.body("/api/progress?lang=en")).contains("Choose your next lesson");
  }
}
