package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementsInOrder;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.Html.textOnce;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag("slow")
class TeamsTest {
  private final TestTerm lea = TestTerm.create(SharedServers.scripted(TestTerm.grader()));
  private final TestTerm max = lea.withNewLearner("Max");
  private final TestTerm zoe = lea.withNewLearner("Zoe");

  @Test
  void submissionCountsForTheTeamAndOnlyTheTeamSeesIt() {
    String id = assignToTeam();

    String path = lea.submit(lea.learner(), COFFEE, RIGHT).substring("/en".length());
    lea.teacher().post(lea.page() + path + "/comments", "comment", "Well done");
    lea.teacher().post(lea.learnerPage() + "/overrides/" + id, "percent", "7", "reason", "Absent");

    String code = lea.teamsPage(id) + path;
    assertThat(List.of(lea, max, zoe)).map(it -> it.grade(id)).containsExactly(7.0, 100.0, 0.0);
    assertThat(max.learner().body(max.page())).has(mainText("Well done")).has(links(code));
    assertThat(max.learner().body(max.teamsPage(id)))
        .has(mainText("· Lea"))
        .has(links(code))
        .doesNotContain("Zoe");
    assertThat(max.learner().body(code)).has(mainText(RIGHT));
    assertThat(zoe.learner().get(code).getStatus().value()).isEqualTo(404);
    assertThat(lea.teacher().body(lea.teamsPage(id)))
        .has(mainText("Red", "Without a team (1): Zoe"));
  }

  @Test
  void teamPageListsUploadsWithTheirAuthors() {
    TestMarking report = TestMarking.assign(lea, "PDF", "assessed", "true", "teamSize", "2");
    new TestTeams(lea, report.assignment()).form("Red", lea, max);
    report.upload(lea, "%PDF-1.4\nfirst\n%%EOF\n");
    report.upload(max, "%PDF-1.4\nsecond\n%%EOF\n");

    assertThat(max.learner().body(lea.teamsPage(report.assignment())))
        .has(
            elementsInOrder(
                "[href='" + report.path() + "?version=" + report.work(lea) + "']",
                ":containsOwn(· Max)",
                ":containsOwn(This version counts)",
                ":containsOwn(· Lea)"))
        .has(textOnce("This version counts"))
        .has(noText("Nothing has been submitted", "of 100"));
  }

  @Test
  void simultaneousSubmissionsShareTheAttempts() {
    String id = assignToTeam("maxAttempts", "1");

    List<CompletableFuture<Integer>> sent =
        Stream.of(lea, max)
            .map(it ->
                CompletableFuture.supplyAsync(
                    () ->
                        it.learner()
                            .post(
                                "/en/exercises/" + COFFEE + "/submissions",
                                "mode",
                                "submit",
                                "source",
                                "class " + it.course().member().name() + " {}")
                            .getStatus()
                            .value(),
                    Thread::startVirtualThread))
            .toList();

    assertThat(sent).map(CompletableFuture::join).containsExactlyInAnyOrder(303, 409);
    lea.finishGrading();
    assertThat(lea.record(id).items()).isEqualTo(max.record(id).items());
  }

  @Test
  void timerAndExtensionBelongToTheTeam() {
    String id = assignToTeam("limitMinutes", "10", "teamSize", "3");
    max.teacher().post(max.learnerPage() + "/accommodation", "timeFactor", "2");

    lea.start(id);
    max.extend(id, "due", max.in(200), "extraMinutes", "5");
    zoe.moveTo(id, "red");

    assertThat(lea.record(id).schedule().minutes()).isEqualTo(25);
    assertThat(List.of(max, zoe))
        .map(it -> it.record(id).schedule())
        .containsOnly(lea.record(id).schedule());
  }

  @Test
  void learnersFormATeamUpToItsSizeAndStayOnceItHasWork() {
    String id = assign("learnersFormTeams", "on");
    String page = lea.teamsPage(id);
    lea.learner().post(page, "name", "<b>红队</b>");
    lea.submit(lea.learner(), COFFEE, RIGHT);
    String code = Html.first(lea.learner().body(page), "output").text();

    assertThat(max.learner().post(page, "code", "x").getResponseBody())
        .has(mainText("the code “x”"));
    assertThat(max.learner().post(page, "name", "<B>红队</B>").getResponseBody())
        .has(mainText("already a team “<B"));
    max.learner().post(page, "code", code);

    assertThat(zoe.learner().post(page, "code", code).getResponseBody())
        .has(mainText("no room for Zoe"));
    assertThat(max.learner().post(page, "leave", "yes").getResponseBody())
        .has(mainText("cannot change teams"));
    assertThat(List.of(max, zoe)).map(it -> it.grade(id)).containsExactly(100.0, 0.0);
  }

  @Test
  void importIsAllOrNothing() {
    String id = assign();
    String page = lea.teamsPage(id);

    Map.of(
            "x@example.org,Red",
            "Line 2: “x@example.org” matches 0",
            row(lea),
            "Lea a second time",
            row(max) + row(zoe),
            "no room for Zoe",
            "a,b,c",
            "Line 2 (")
        .forEach((rest, problem) ->
            assertThat(lea.teacher().post(page, "list", row(lea) + rest).getResponseBody())
                .has(mainText(problem, "Without a team (3)")));
    assertThat(lea.learner().post(page, "name", "Red").getStatus().value()).isEqualTo(403);
  }

  @Test
  void movedMemberLeavesTheTeamsWorkBehindUntilItCloses() {
    String id = assignToTeam();
    lea.submit(lea.learner(), COFFEE, RIGHT);

    max.moveTo(id, "");
    lea.waitMinutes(70);

    assertThat(max.moveTo(id, "Red")).isEqualTo(409);
    max.extend(id, "due", max.in(30));
    assertThat(max.moveTo(id, "Red")).isEqualTo(409);
    assertThat(List.of(lea, max)).map(it -> it.grade(id)).containsExactly(100.0, 0.0);
  }

  @Test
  void teamsLastWithheldSubmissionIsGraded() {
    String id = assignToTeam("withholds", "on");
    String alone = lea.assign("EXERCISE:rpc/transfer", "assessed", "true", "withholds", "on");

    for (String exercise : List.of(COFFEE, "rpc/transfer")) {
      lea.submit(lea.learner(), exercise, RIGHT);
      max.submit(max.learner(), exercise, WRONG);
    }
    lea.waitMinutes(70);

    assertThat(List.of(id, alone)).map(lea::grade).containsExactly(0.0, 100.0);
    assertThat(lea.record(id).isPending()).isFalse();
  }

  @Test
  void erasingTheAuthorKeepsTheTeammatesGrade() {
    String id = assignToTeam();
    String path = lea.submit(lea.learner(), COFFEE, RIGHT).substring("/en".length());

    TestAccounts.signedIn(lea.server(), "Ada", AccountRole.ADMINISTRATOR)
        .browser()
        .post(
            "/en/admin/erasure",
            "person",
            lea.course().learner().account().id().toString(),
            "reason",
            "Request");

    assertThat(max.grade(id)).isEqualTo(100);
    assertThat(max.learner().body(max.teamsPage(id) + path))
        .has(mainText(RIGHT))
        .has(noText("Lea ·"));
  }

  @Test
  void regradeCoversASharedSubmissionOnce() {
    assignToTeam();
    lea.submit(lea.learner(), COFFEE, WRONG);

    lea.teacher().post(lea.page() + "/regrade");
    lea.finishGrading();

    assertThat(
            lea.server()
                .context()
                .getBean(JdbcClient.class)
                .sql("select member from regrade_result")
                .query()
                .listOfRows())
        .hasSize(1);
  }

  @Test
  void matchedLearnerTakesTheEntrysPlace() {
    String id = assign();
    CourseMember entry =
        CourseMember.unclaimed(
            lea.course().course().id(),
            CourseMember.CourseRole.LEARNER,
            "m@example.org",
            "M",
            new CourseMember.RosterIds("007", "", "", ""));
    lea.server().context().getBean(CourseMemberTable.class).insert(entry);
    lea.teacher().post(lea.teamsPage(id), "list", row(lea) + "007,Red");
    lea.extend(id, "due", lea.in(200));
    max.submit(max.learner(), COFFEE, RIGHT);

    lea.teacher()
        .post(
            lea.page() + "/matches",
            "member",
            max.course().member().id().toString(),
            "entry",
            entry.id().toString());

    assertThat(lea.grade(id)).isEqualTo(100);
    assertThat(max.record(id).schedule()).isEqualTo(lea.record(id).schedule());
  }

  private String assignToTeam(String... fields) {
    String id = assign(fields);
    assertThat(
            lea.teacher()
                .post(lea.teamsPage(id), "list", "Email,Team\n" + row(lea) + row(max))
                .getStatus()
                .value())
        .isEqualTo(303);
    return id;
  }

  private String assign(String... fields) {
    return lea.assign(
        "EXERCISE:" + COFFEE,
        Stream.concat(Stream.of(fields), Stream.of("assessed", "true", "teamSize", "2"))
            .toArray(String[]::new));
  }

  private static String row(TestTerm term) {
    return term.course().member().email() + ",Red\n";
  }
}
