package dev.faultline.server.lti;

import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.Html.textOnce;
import static dev.faultline.server.fixture.TestLtiPlatform.ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestLtiPlatform;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.WithLtiPlatform;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.CourseTable;
import dev.faultline.teaching.course.MemberAssignment;
import dev.faultline.teaching.course.grade.GradeOverrideTable;
import dev.faultline.teaching.course.grade.GradeRulesTable;
import dev.faultline.teaching.lti.LtiScoreSender;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Canvas's excusals, manual grades and roles, and where Moodle differs.
@Tag("integration")
class LtiCanvasTest extends WithLtiPlatform {
  private static final List<String> TEST_STUDENT =
      List.of(ROLE + "Learner", "http://purl.imsglobal.org/vocab/lti/system/person#TestUser");
  private static final String NOTICE = "needs your decision";

  @Test
  void zerosWaitForTheInstructorsChoice() {
    enrol("canvas", "ann", "bob");
    platform.gradebook.excuse("ann");
    sendAfterDeadline();
    assertThat(teacher.body(coursePage())).has(mainText(NOTICE));
    assertThat(teacher.body(coursePage() + "/assignments/" + assignment)).has(mainText(NOTICE));
    assertThat(teacher.body(platformTab())).has(mainText("until you choose", "replaces “Excused”"));

    chooseZeros("omit");
    sendAfterDeadline();
    assertThat(platform.gradebook.scores).isEmpty();
    assertThat(teacher.body(coursePage())).has(noText(NOTICE));

    chooseZeros("send");
    chooseZeros("send");
    sendAfterDeadline();
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 0.0, "bob", 0.0));
    assertThat(platform.gradebook.excused).isEmpty();
    assertThat(teacher.body(coursePage() + "/audit")).has(textOnce("Chose to send 0"));
  }

  @Test
  void excusalIsListedForTheInstructorToRepeatInCanvas() {
    enrol("canvas", "ann", "bob");
    assertThat(teacher.body(platformTab())).has(noText("to excuse in Canvas"));

    bean(GradeRulesTable.class)
        .setExcusal(new MemberAssignment(member("ann").id(), assignment), Optional.of("Ill"));

    assertThat(teacher.body(platformTab()))
        .has(mainText("Learners to excuse in Canvas (1)", member("ann").name() + " · "));
  }

  @Test
  void practiceAfterClosingKeepsAnExcusal() {
    TestTerm ann = launched("ann");
    link("canvas", ann.assign("EXERCISE:" + TestTerm.COFFEE));
    platform.gradebook.excuse("ann");
    ann.waitMinutes(120);

    ann.submit(ann.learner(), TestTerm.COFFEE, TestTerm.RIGHT);
    send(server.clock().instant());

    assertThat(platform.gradebook.excused).containsExactly("ann");
  }

  @Test
  void zerosSentBeforeTheChoiceExistedStay() {
    enrol("", "ann");
    sendAfterDeadline();

    enrol("canvas", "bob");
    sendAfterDeadline();

    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 0.0));
    assertThat(teacher.body(platformTab())).has(noText("Grades to check"));
  }

  @Test
  void extensionClearsOnlyWhatTheInstructorSelects() {
    registerWithResults();
    enrol("canvas", "ann", "bob", "cai");
    chooseZeros("send");
    platform.gradebook.gradeManually("ann", 90);
    sendAfterDeadline();
    platform.gradebook.gradeManually("bob", 70);

    Stream.of("ann", "bob", "cai").forEach(this::extend);
    sendAfterDeadline();
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 90.0, "bob", 70.0, "cai", 0.0));
    assertThat(teacher.body(coursePage())).has(mainText(NOTICE));

    decide("clear", "score", key("cai"), "shown", key("ann"));
    decide("keep", "all", "on", "shown", key("ann"), "shown", key("bob"));
    sendAfterDeadline();
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 90.0, "bob", 70.0));
    assertThat(teacher.body(coursePage())).has(noText(NOTICE));

    assignment = newAssignment();
    enrol("canvas", "ann");
    send(Instant.now());
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 90.0, "bob", 70.0));
  }

  @Test
  void moodleGetsZerosAndLosesThemWithoutAQuestion() {
    enrol("moodle", "ann", "bob");
    sendAfterDeadline();
    extend("ann");
    sendAfterDeadline();
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("bob", 0.0));
    assertThat(teacher.body(coursePage())).has(noText(NOTICE));

    chooseZeros("omit");
    sendAfterDeadline();
    assertThat(platform.gradebook.grades).isEmpty();
  }

  @Test
  void withdrawnGradeIsReplacedOnlyIfItIsStillOurs() {
    registerWithResults();
    enrol("canvas", "ann", "bob", "cai");
    chooseZeros("send");
    Stream.of("ann", "bob", "cai").forEach(it -> override(it, 62.5));
    sendAfterDeadline();
    platform.gradebook.gradeManually("bob", 70);
    platform.gradebook.excuse("cai");

    Stream.of("ann", "bob", "cai").forEach(this::removeOverride);
    sendAfterDeadline();
    sendAfterDeadline();

    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 0.0, "bob", 70.0));
    assertThat(platform.requests).filteredOn("/lineitem/results"::equals).hasSize(6);
    assertThat(teacher.body(platformTab()))
        .has(mainText("Canvas (2)", "bob, Week 1: last sent as 62.5%"));

    override("bob", 62.5);
    sendAfterDeadline();
    assertThat(platform.gradebook.grades).containsEntry("bob", 70.0);
    assertThat(teacher.body(platformTab())).has(mainText("Canvas (1)"));
  }

  @Test
  void withoutResultsEachAttemptToClearNeedsApproval() {
    enrol("canvas", "ann");
    override("ann", 40);
    send(Instant.now());
    removeOverride("ann");
    send(Instant.now());
    platform.faults.put(
        "/lineitem/scores", new TestLtiPlatform.PlatformResponse(503, Map.of(), ""));
    decide("clear", "score", key("ann"));
    send(Instant.now());

    platform.faults.clear();
    platform.gradebook.gradeManually("ann", 70);
    sendAfterDeadline();

    assertThat(platform.gradebook.grades).containsEntry("ann", 70.0);
    assertThat(teacher.body(platformTab()))
        .has(mainText("Canvas (1)", "HTTP 503"))
        .has(noText("Next attempt"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"canvas", "moodle"})
  void gradeThatWaitsForStaffHasNoNumber(String product) {
    registerWithResults();
    TestTerm ann = launched("ann");
    link(
        product,
        ann.assign(
            "EXERCISE:" + TestTerm.COFFEE, "item", "CHECK:" + TestTerm.COFFEE, "assessed", "true"));
    chooseZeros("send");
    override("ann", 40);
    send(server.clock().instant());
    removeOverride("ann");

    ann.waitMinutes(120);
    assertThat(ann.record(assignment.toString()).waitsForStaff()).isTrue();
    send(server.clock().instant());
    send(server.clock().instant());
    assertThat(platform.gradebook.grades).isEmpty();

    override("ann", 55);
    send(server.clock().instant());
    assertThat(platform.gradebook.grades).containsEntry("ann", 55.0);
  }

  @ParameterizedTest
  @CsvSource({"keep, 55", "clear, 90"})
  void gradeChangedInCanvasWaitsForTheInstructor(String decision, double shown) {
    registerWithResults();
    enrol("canvas", "ann", "bob");
    Stream.of("ann", "bob").forEach(it -> override(it, 70));
    send(Instant.now());
    platform.gradebook.gradeManually("ann", 55);

    Stream.of("ann", "bob").forEach(it -> override(it, 90));
    send(Instant.now());
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 55.0, "bob", 90.0));
    assertThat(teacher.body(coursePage())).has(mainText(NOTICE));

    decide(decision, "score", key("ann"));
    send(Instant.now());
    send(Instant.now());

    assertThat(platform.gradebook.grades).containsEntry("ann", shown);
    assertThat(teacher.body(platformTab())).has(noText("Grades to check"));
  }

  @Test
  void testStudentPreviewsTheCourseWithoutJoiningTheClass() {
    Browser preview = server.browser();
    launch(preview, as(TEST_STUDENT, graded("Test Student")));
    launch(preview, as(TEST_STUDENT, graded("Test Student")));
    chooseZeros("send");

    preview.post("/en/quizzes/" + TestTerm.QUIZ, "answer", "2");
    sendAfterDeadline();

    assertThat(preview.body(coursePage())).has(mainText("Week 1", "Solved"));
    assertThat(platform.gradebook.scores).isEmpty();
    assertThat(teacher.body(coursePage())).has(mainText("Submitted: 0 of 0"));
    for (String page :
        List.of(
            "/members",
            "/progress",
            "/gradebook",
            "/gradebook.csv?unfinished=true&format=canvas",
            "/lti")) {
      assertThat(teacher.body(coursePage() + page)).doesNotContain("Test Student");
    }
  }

  @Test
  void testStudentsWhoWereEnrolledLeaveTheClass() {
    enrol("canvas", "ann", "launches", "listed", "Test Student");
    platform.roster.add(Map.of("user_id", "listed", "roles", TEST_STUDENT));
    platform.roster.add(Map.of("user_id", "new", "roles", TEST_STUDENT));

    launch(server.browser(), as(TEST_STUDENT, graded("launches")));
    assertThat(teacher.post(platformTab()).getResponseBody())
        .has(mainText("platform: 0. Added here: 0."));

    assertThat(bean(CourseMemberTable.class).of(course))
        .map(CourseMember::name)
        .containsExactly("ann", "ida");
    assertThat(teacher.body(coursePage() + "/audit")).has(mainText("test user"));
  }

  @Test
  void testStudentTakesNoSeatInATeam() {
    TestTerm preview = launched("Test Student");
    String id = preview.assign("EXERCISE:" + TestTerm.COFFEE, "assessed", "true", "teamSize", "2");
    preview.moveTo(id, "Red");

    launch(server.browser(), as(TEST_STUDENT, graded("Test Student")));

    assertThat(Stream.of("ann", "bob").map(it -> launched(it).moveTo(id, "Red"))).containsOnly(303);
    assertThat(teacher.body(preview.teamsPage(id))).has(noText("Test Student"));
    assertThat(preview.learner().post(preview.teamsPage(id), "name", "Blue").getResponseBody())
        .has(mainText("A test user cannot"));
  }

  @Test
  void deadlineThatPassesDuringSendingGivesNoZeroYet() {
    enrol("moodle", "ann", "bob");
    Instant start = Instant.now();
    AtomicReference<Instant> time = new AtomicReference<>(start);

    bean(LtiScoreSender.class)
        .send(course, () -> time.getAndUpdate(it -> it.plus(Duration.ofDays(8))), () -> false);
    assertThat(platform.gradebook.scores).isEmpty();
    assertThat(time.get())
        .as("the clock was read again during sending")
        .isAfter(start.plus(Duration.ofDays(8)));

    sendAfterDeadline();
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 0.0, "bob", 0.0));
  }

  private void registerWithResults() {
    platform.registrar.product = "canvas";
    assertThat(server.browser().body(registrationUrl(platform.issuer())))
        .has(mainText("is registered"));
  }

  private void enrol(String product, String... learners) {
    Stream.of(learners).forEach(it -> launch(server.browser(), from(product, graded(it))));
  }

  private void link(String product, String id) {
    assignment = UUID.fromString(id);
    launch(teacher, from(product, platform.launch("ida", "Instructor", id)));
    platform.time = server.clock();
  }

  private String coursePage() {
    return "/en/courses/" + course;
  }

  private void chooseZeros(String decision) {
    assertThat(location(teacher.post(platformTab() + "/zeros", "decision", decision)))
        .isEqualTo(platformTab());
  }

  private void decide(String decision, String... fields) {
    teacher.post(
        platformTab() + "/outdated",
        Stream.concat(Stream.of("decision", decision), Stream.of(fields)).toArray(String[]::new));
  }

  private String key(String learner) {
    return find(teacher.body(platformTab()), "value=\"([^\"]*/" + member(learner).id() + ")");
  }

  private void extend(String learner) {
    String due =
        bean(CourseTable.class)
            .find(course)
            .orElseThrow()
            .format(Instant.now().plus(Duration.ofDays(14)));
    teacher.post(
        coursePage() + "/assignments/" + assignment + "/extensions",
        "member",
        member(learner).id().toString(),
        "due",
        due);
  }

  private void removeOverride(String learner) {
    bean(GradeOverrideTable.class)
        .set(new MemberAssignment(member(learner).id(), assignment), Optional.empty());
  }

  private void sendAfterDeadline() {
    send(Instant.now().plus(Duration.ofDays(8)));
  }
}
