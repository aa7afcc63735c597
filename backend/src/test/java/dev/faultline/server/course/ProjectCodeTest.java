package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.Html.textOnce;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.learning.exercise.project.ProjectZip;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestChange;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.tidy.Shipped;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Where the code of an assessed milestone comes from: a published solution, the previous
/// reference, or the team.
@Tag("integration")
class ProjectCodeTest {
  private static final String FIRST = "durable-server/database";
  private static final String SECOND = "replicated-store/database";
  private static final String START = "/en/exercises/" + SECOND + "/starting-code";
  private static final String PROJECT = "/api/exercises/" + SECOND + "/project.zip?mine";
  private static final String CODE =
      "#file MyDatabase.java\nclass MyDatabase {}\n#file TeamLog.java\nclass TeamLog {}";

  private final TestTerm lea = TestTerm.create(SharedServers.scripted(TestTerm.grader()));
  private final TestTerm max = lea.withNewLearner("Max");
  private final String flags = lea.page() + "/solution-use";

  @Test
  void laterReferenceIsFlaggedUntilStaffDecide() {
    String id = assess(FIRST, "item", "EXERCISE:" + SECOND);
    for (String milestone : List.of(FIRST, SECOND)) {
      lea.submit(lea.learner(), milestone, reference("sharded-store/database"));
      max.submit(max.learner(), milestone, CODE);
    }

    assertThat(lea.teacher().body(flags))
        .has(elementWithText("*", "Lea"))
        .has(mainText("100% of a solution of “Milestone 6"))
        .doesNotHave(elementWithText("*", "Max"));
    assertThat(lea.teacher().body(lea.learnerPage())).has(mainText("matches a published solution"));
    assertThat(List.of("", "/gradebook"))
        .allMatch(it -> lea.teacher().body(lea.page() + it).contains("hx-get=\"" + flags));
    assertThat(summary()).has(mainText("published solution: 2"));
    lea.teacher().post(lea.learnerPage() + "/overrides/" + id, "percent", "0", "reason", "Copied");
    assertThat(summary()).has(noText("⚑"));
  }

  @Test
  void previousReferenceIsFlaggedOnlyIfItWasClosed() {
    String first = assess(FIRST);
    assess(SECOND, "due", lea.in(200));
    lea.submit(lea.learner(), FIRST, CODE);
    max.submit(max.learner(), SECOND, reference(FIRST));
    lea.waitMinutes(70);

    assertThat(loadReference(lea)).isEqualTo(303);
    lea.submit(lea.learner(), SECOND, reference(FIRST));
    max.extend(first, "due", max.in(60));

    assertThat(lea.teacher().body(flags))
        .has(elementWithText("*", "Max"))
        .doesNotHave(elementWithText("*", "Lea"));
    assertThat(lea.teacher().body(lea.page() + "/progress?assignment=" + first)).has(noText("✓⚑"));
  }

  @Test
  void workedSolutionsAreClosedWhileAnEarlierMilestoneIsAssessed() {
    assess(FIRST);
    String solution = lea.submit(lea.learner(), SECOND, CODE) + "/solution";

    assertThat(lea.learner().post(solution).getStatus().value()).isEqualTo(403);
  }

  @Test
  void staffOpenTheStartingCodeThatAnExtensionCloses() {
    String id = assess(FIRST);
    String page = lea.page() + "/assignments/" + id;
    String passed = lea.submit(lea.learner(), FIRST, CODE);
    assertThat(lea.teacher().body(page + "/extensions?member=" + max.course().member().id()))
        .has(mainText("open that starting code"));
    max.extend(id, "due", max.in(200));
    lea.waitMinutes(70);
    assertThat(loadReference(lea)).isEqualTo(403);
    assertThat(lea.teacher().body(lea.page())).has(mainText("Open the starting code"));
    assertThat(lea.teacher().body(page))
        .has(mainText("Open the starting code", "learners could have its answer"))
        .has(elements("[for='CHECK:" + FIRST + "']"));

    TestChange opening =
        TestChange.send(lea, "/assignments/" + id + "/starting-code", "open", "true");
    assertThat(opening.effects()).singleElement().asString().contains("→ open to each learner");
    assertThat(loadReference(lea)).isEqualTo(403);

    opening.confirm();
    lea.teacher().post(page + "/starting-code", "open", "true");

    assertThat(List.of(lea, max)).map(ProjectCodeTest::loadReference).containsExactly(303, 403);
    assertThat(lea.learner().get(passed + "/comparison").getStatus().value()).isEqualTo(403);
    assertThat(lea.teacher().body(lea.page() + "/audit")).has(textOnce("Opened the reference"));
    lea.teacher().post(page + "/starting-code", "open", "false");
    assertThat(loadReference(lea)).isEqualTo(403);
  }

  @Test
  void teammateGetsWithheldCodeAndKeepsTheirDraft() {
    String id = assessTeam("withholds", "on");
    lea.learner().saveDraft(FIRST, "class OwnDraft {}");
    lea.waitMinutes(1);
    String code = max.submit(max.learner(), FIRST, CODE).replace("/en", lea.teamsPage(id));
    max.submit(max.learner(), FIRST, TestTerm.BROKEN);
    Browser browser = lea.learner();

    assertThat(browser.body("/en/exercises/" + SECOND + "/files")).has(mainText("class TeamLog"));
    assertThat(List.of(PROJECT, "/api/mine.zip", code + "/code.zip"))
        .allMatch(it -> browser.body(it).contains("TeamLog.java"));
    assertThat(browser.body("/api/mine.zip")).doesNotContain("verdict.json");
    assertThat(browser.body(code)).has(links(code + "/draft", code + "/code.zip"));
    browser.post(START, "from", "own");
    assertThat(browser.body("/drafts/" + SECOND)).contains("OwnDraft");
    browser.post(START, "from", "team");
    assertThat(browser.body("/drafts/" + SECOND)).contains("TeamLog");
    browser.post(code + "/draft");
    browser.post(code + "/draft");
    assertThat(browser.body("/drafts/" + FIRST)).contains("TeamLog");
    byte[] export =
        browser
            .to("GET", "/api/mine.zip")
            .exchange()
            .expectBody(byte[].class)
            .returnResult()
            .getResponseBody();
    assertThat(ProjectZip.unzip(Objects.requireNonNull(export)).entrySet())
        .anyMatch(it ->
            it.getKey().contains(FIRST)
                && new String(it.getValue(), StandardCharsets.UTF_8).contains("OwnDraft"));
  }

  @Test
  void codeIsClosedToOtherTeamsAndBeforeTheRoomCode() {
    String id = assessTeam("roomCode", "lantern", "limitMinutes", "30");
    TestTerm zoe = lea.withNewLearner("Zoe");
    List.of(max, zoe)
        .forEach(it ->
            it.learner().post(it.page() + "/assignments/" + id + "/start", "roomCode", "lantern"));
    String code = max.submit(max.learner(), FIRST, CODE).replace("/en", lea.teamsPage(id));

    for (Browser browser : List.of(lea.learner(), zoe.learner())) {
      assertThat(List.of(START, PROJECT, "/api/mine.zip"))
          .noneMatch(it -> browser.body(it).contains("TeamLog"));
      assertThat(
              List.of(
                  browser.get(code + "/code.zip"),
                  browser.post(code + "/draft"),
                  browser.post(START, "from", "team")))
          .map(it -> it.getStatus().value())
          .containsOnly(404);
    }
  }

  @Test
  void jplagFolderNamesTheAuthor() {
    assessTeam();
    max.submit(max.learner(), FIRST, CODE);

    assertThat(lea.teacher().body(lea.page() + "/submissions.zip"))
        .contains(max.course().member().email() + "/TeamLog.java")
        .doesNotContain(lea.course().member().email());
  }

  private String assess(String exercise, String... fields) {
    return lea.assign(
        "EXERCISE:" + exercise,
        Stream.concat(Stream.of("assessed", "true"), Stream.of(fields)).toArray(String[]::new));
  }

  private String assessTeam(String... fields) {
    String id =
        assess(
            FIRST,
            Stream.concat(Stream.of("teamSize", "2"), Stream.of(fields)).toArray(String[]::new));
    lea.moveTo(id, "Red");
    max.moveTo(id, "Red");
    return id;
  }

  private String summary() {
    return String.valueOf(
        lea.teacher()
            .send(lea.teacher().to("GET", flags).header("HX-Request", "true"))
            .getResponseBody());
  }

  private static int loadReference(TestTerm term) {
    return term.learner().post(START, "from", "reference").getStatus().value();
  }

  private static String reference(String exercise) {
    return Shipped.catalogue().exercise(exercise).orElseThrow().reference().text();
  }
}
