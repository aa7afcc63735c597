package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestChange;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.CourseChangeTable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.http.client.MultipartBodyBuilder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// What staff are told before a change alters a grade, a deadline or access.
class StaffChangeTest {

  private static final String COFFEE = "EXERCISE:" + TestTerm.COFFEE;

  private final TestTerm term = TestTerm.create(SharedServers.scripted(TestTerm.grader()));

  @Test
  void anEarlierDeadlineShowsTheGradeThatItCosts() {
    String opens = term.in(-120);
    TestMarking report = TestMarking.assign(term, "WRITTEN", "opens", opens);
    report.answer(term, "Because.");
    report.mark(term, "adjustment", "8");
    report.release();
    String mistyped = term.in(-60);

    TestChange change = TestChange.edit(report, TestChange.revision(term), "due", mistyped);

    assertThat(change.effects())
        .contains(
            "Lab 1 · Grade: 80% → 0% Lea",
            "Lab 1 · Due: " + term.in(60) + " → " + mistyped + " Lea");
    assertThat(change.page())
        .as("the form keeps its input")
        .has(elements("[value='" + mistyped + "']"));
    assertThat(term.grade(report.assignment())).isEqualTo(80);
    assertThat(change.confirm().status()).isEqualTo(303);
    assertThat(term.grade(report.assignment())).isZero();
    assertThat(change.confirm().status()).as("a double click").isEqualTo(303);
  }

  @Test
  void aChangeWithoutEffectsIsSavedAtOnce() {
    TestChange change =
        TestChange.send(term, "/assignments", "title", "Next", "due", term.in(600), "item", COFFEE);

    assertThat(change.status()).isEqualTo(303);
  }

  @Test
  void aPreviewWhoseEffectsHaveChangedIsShownAgain() {
    String lab = term.assign(COFFEE);
    TestTerm max = term.withNewLearner("Max");
    term.submit(term.learner(), TestTerm.COFFEE, TestTerm.RIGHT);
    TestChange first = TestChange.send(term, "/assignments/" + lab + "/deletion");
    max.submit(max.learner(), TestTerm.COFFEE, TestTerm.RIGHT);

    TestChange second = first.confirm();

    assertThat(first.effects()).contains("Lab 1 · Grade: 100% → none Lea");
    assertThat(second.effects()).contains("Lab 1 · Grade: 100% → none Lea, Max");
    assertThat(second.page()).has(mainText("no longer those that you confirmed"));
    assertThat(second.confirm().status()).isEqualTo(303);
  }

  @Test
  void workThatArrivesDuringAChangeIsNotTakenForItsEffect() {
    String lab = term.assign(COFFEE);
    ApplicationContext beans = term.server().context();
    String revision = TestChange.revision(term);
    CompletableFuture<TestChange> renaming = new CompletableFuture<>();

    beans
        .getBean(TransactionOperations.class)
        .executeWithoutResult(_ -> {
          beans.getBean(CourseChangeTable.class).lock(term.course().course().id());
          var _ =
              renaming.completeAsync(() ->
                  TestChange.sendFrom(
                      revision, term, "/settings", "title", "New", "timeZone", "Asia/Shanghai"));
          // The change has read the grades once, and now waits for this transaction.
          TestServer.await(() ->
              beans
                      .getBean(JdbcClient.class)
                      .sql(
                          "select count(*) from information_schema.sessions where blocker_id is not null")
                      .query(Integer.class)
                      .single()
                  > 0);
          term.submit(term.learner(), TestTerm.COFFEE, TestTerm.RIGHT);
        });

    assertThat(renaming.join().status()).isEqualTo(303);
    assertThat(term.json("").path("title").asString()).isEqualTo("New");
    assertThat(term.grade(lab)).isEqualTo(100);
  }

  @Test
  void anAssistantsPreviewHidesTheTeammatesInOtherSections() {
    String lab = term.assign(COFFEE, "assessed", "true", "teamSize", "2");
    TestTerm max = term.withNewLearner("Max");
    TestTerm assistant = term.withNewLearner("Tom");
    term.moveToSection("A");
    max.moveToSection("B");
    term.moveTo(lab, "Red");
    max.moveTo(lab, "Red");
    assistant.saveForLearner("/role", "role", "ASSISTANT");
    assistant.saveForLearner("/assisted-sections", "section", "A");

    TestChange change =
        TestChange.of(
            assistant.learner(),
            assistant
                .learner()
                .post(
                    term.learnerPage() + "/overrides/" + lab,
                    "percent 60 reason Oral team true _revision 99".split(" ")));

    assertThat(change.effects())
        .contains(
            "Lab 1 · Grade: none → 60% Lea", "Lab 1 · Grade: not visible → not visible Others: 1")
        .noneMatch(it -> it.contains("Max"));
  }

  @Test
  void importedMarksArePreviewedAndThenStoredFromTheSameFile() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    term.waitMinutes(120);
    MultipartBodyBuilder form = new MultipartBodyBuilder();
    form.part("_csrf", term.teacher().csrf());
    form.part("_revision", TestChange.revision(term));
    form.part("file", "Email,Points\n" + term.course().member().email() + ",7\n");

    TestChange change =
        TestChange.of(
            term.teacher(),
            term.teacher()
                .send(
                    term.teacher().to("POST", report.path() + "/import").bodyValue(form.build())));

    assertThat(change.effects())
        .contains("Lab 1 · Report · Mark: no work counts → 7 / 10 (not released) Lea");
    assertThat(change.confirm().status()).isEqualTo(303);
    report.release();
    assertThat(term.grade(report.assignment())).isEqualTo(70);
  }

  @Test
  void aCategoryWithoutAssignmentsIsPointedOut() {
    term.override(term.assign(COFFEE), "100");
    term.override(term.assign(COFFEE), "40");

    TestChange change =
        TestChange.send(
            term,
            "/categories",
            "name1 Labs weight1 30 drops1 1 name2 Exams weight2 70 save yes".split(" "));

    assertThat(change.effects())
        .contains(
            "Total: 70% → 100% Lea",
            "Labs · Assignments in this category: none → Lab 1, Lab 2, Week 1")
        .anyMatch(
            it -> it.startsWith("Exams · Assignments in this category: none → no assignment"));
  }

  @Test
  void aMoveShowsWhoseWorkAndWhichHeldMarkATeamWouldGet() {
    TestMarking report = TestMarking.assign(term, "WRITTEN", "assessed", "true", "teamSize", "3");
    TestTerm cleo = term.withNewLearner("Cleo");
    term.moveTo(report.assignment(), "Red");
    cleo.moveTo(report.assignment(), "Blue");
    String first = term.in(0);
    report.answer(cleo, "Blue's report");
    term.waitMinutes(5);
    String second = term.in(0);
    report.answer(term, "Red's report");
    report.mark(cleo, "adjustment", "9");
    report.mark(term, "adjustment", "3");

    String preview = new TestTeams(term, report.assignment()).previewMove(term, "Blue");

    assertThat(preview).has(mainText("get no number until the mark is released"));
    assertThat(TestChange.effectsIn(preview))
        .contains("Lab 1 · Report · Mark: 9 / 10 (not released) → 3 / 10 (not released) Cleo")
        .contains(
            "Lab 1 · Report · The work that counts: %s · Cleo → %s · Lea Cleo"
                .formatted(first, second))
        .noneMatch(it -> it.contains("Attempts"));
  }

  @Test
  void aClassListShowsTheDeadlinesThatMoveAndTheLearnersThatAnAssistantLoses() {
    String due = term.in(60);
    String mondayDue = term.in(600);
    String lab = term.assign(COFFEE, "due", due);
    term.moveToSection("Monday");
    term.setSectionTimes(lab, "Monday", "due", mondayDue);
    TestTerm assistant = term.withNewLearner("Tom");
    assistant.saveForLearner("/role", "role", "ASSISTANT");
    assistant.saveForLearner("/assisted-sections", "section", "Monday");
    MultipartBodyBuilder form = new MultipartBodyBuilder();
    form.part("_csrf", term.teacher().csrf());
    form.part("_account", "");
    form.part("_revision", TestChange.revision(term));
    form.part("preview", "yes");
    form.part("file", "Name,Email,Section\nLea," + term.course().member().email() + ",Mon\n");
    String address =
        String.valueOf(
            term.teacher()
                .send(term.teacher().to("POST", term.page() + "/members").bodyValue(form.build()))
                .getResponseHeaders()
                .getLocation());

    String preview = term.teacher().body(address);

    assertThat(TestChange.effectsIn(preview))
        .containsExactly(
            "Tom · Access to learners’ work: visible → not visible Lea",
            "Lab 1 · Due: %s → %s Lea".formatted(mondayDue, due));
    assertThat(term.teacher().body(term.page() + "/audit")).doesNotContain("class list");
    assertThat(
            term.teacher().post(address, "apply", Html.field(preview, "apply")).getStatus().value())
        .isEqualTo(200);
    assertThat(term.teacher().body(term.page() + "/audit")).contains("class list");
  }

  @Test
  void anOverrideAsksIfItHidesAnUnreleasedMark() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    report.answer(term, "Because.");
    report.mark(term, "adjustment", "9");
    term.waitMinutes(120);
    String path = "/members/" + term.course().member().id() + "/overrides/" + report.assignment();

    assertThat(TestChange.send(term, path, "percent", "19", "reason", "Oral").effects())
        .contains("Lab 1 · Grade (already closed): 90% (not released) → 19% Lea");
  }

  @Test
  void anOverrideAsksWhileWorkCanStillEarnMore() {
    String path = "/members/" + term.course().member().id() + "/overrides/" + term.assign(COFFEE);

    assertThat(TestChange.send(term, path, "percent", "50", "reason", "Oral").effects())
        .contains("Lab 1 · Grade: none → 50% Lea");
  }

  @Test
  void anOverrideOfAFinalGradeAsksOnlyIfItLowersOrRemovesIt() {
    String lab = term.assign(COFFEE);
    term.waitMinutes(120);
    String path = "/members/" + term.course().member().id() + "/overrides/" + lab;

    assertThat(TestChange.send(term, path, "percent", "55", "reason", "Oral").status())
        .isEqualTo(303);
    assertThat(TestChange.send(term, path, "percent", "8.5", "reason", "Oral").effects())
        .contains("Lab 1 · Grade (already closed): 55% → 8.5% Lea");
    assertThat(TestChange.send(term, path, "percent", "").effects())
        .contains("Lab 1 · Grade (already closed): 55% → 0% Lea");
  }

  @Test
  void anUploadWithTooManyPartsIsRefusedAsTooLarge() {
    MultipartBodyBuilder form = new MultipartBodyBuilder();
    IntStream.range(0, 9).forEach(i -> form.part("field" + i, "x"));

    assertThat(
            term.teacher()
                .send(term.teacher().to("POST", term.page() + "/members").bodyValue(form.build()))
                .getStatus()
                .value())
        .isEqualTo(413);
  }

  @Test
  void anUnfinishedMarkAsksOnlyIfItWithdrawsAnother() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    report.answer(term, "Because.");
    String[] unfinished = {"adjustment", "5", "unfinished", "yes", "_revision", "99"};
    assertThat(report.mark(term, unfinished)).isEqualTo(303);
    report.mark(term, "adjustment", "8");
    report.release();

    assertThat(report.mark(term, unfinished)).isEqualTo(200);
    assertThat(term.grade(report.assignment())).isEqualTo(80);
  }

  @Test
  void aShorterPeriodForRegradeRequestsIsPointedOut() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    report.answer(term, "Because.");
    report.mark(term, "adjustment", "8");
    report.release();

    assertThat(
            TestChange.send(term, "/items/" + report.item() + "/release", "regradeDays", "0")
                .effects())
        .singleElement()
        .asString()
        .contains("Days for regrade requests", "7 → 0");
  }

  @Test
  void aNewRoleShowsTheAccessThatItGivesAndTheGradesThatItHides() {
    term.override(term.assign(COFFEE), "70");
    term.withNewLearner("Max");

    assertThat(
            TestChange.send(
                    term, "/members/" + term.course().member().id() + "/role", "role", "ASSISTANT")
                .effects())
        .containsExactly(
            "Role in the course: learner → assistant Lea",
            "Lea · Access to learners’ work: not visible → visible Max",
            "Total: 70% → not in the gradebook Lea");
  }

  @Test
  void theGradebookCanCountUnreleasedMarksButNoExportDoes() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    report.answer(term, "Because.");
    report.mark(term, "adjustment", "7.7");

    assertThat(term.teacher().body(term.page() + "/gradebook"))
        .has(elementWithText("b", "?"))
        .has(links("held=true"));
    assertThat(term.teacher().body(term.page() + "/gradebook?held=true"))
        .has(elementWithText("b", "77"));
    assertThat(term.teacher().body(term.page() + "/gradebook.csv?unfinished=true&held=true"))
        .doesNotContain(",77", ",7.7");
  }
}
