package dev.faultline.server.lti;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestLtiPlatform.CORE;
import static dev.faultline.server.fixture.TestLtiPlatform.ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestLtiGradebook;
import dev.faultline.server.fixture.TestLtiPlatform;
import dev.faultline.server.fixture.WithLtiPlatform;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.EnrolmentService;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The grades and members of a course that is connected to [TestLtiPlatform].
@Tag("integration")
class LtiCourseTest extends WithLtiPlatform {
  private static final Duration PAST_DEADLINE = Duration.ofDays(8);

  @Test
  void onlyChangedGradesAreSentAndEachInALaterSecond() {
    Browser ann = server.browser();
    launch(ann, graded("ann"));
    launch(server.browser(), graded("idle"));
    Instant now = Instant.now();
    ann.submitForId("paxos/acceptor", "class A {}");
    send(now);
    override("ann", 40);
    send(now);
    override("ann", 62.5);
    send(now);
    platform.requests.clear();
    send(now.plusSeconds(3600));

    assertThat(platform.gradebook.scores)
        .map(it ->
            it.path("userId").asString()
                + " "
                + it.path("scoreGiven")
                + " "
                + it.path("gradingProgress").asString())
        .containsExactly("ann 40.0 FullyGraded", "ann 62.5 FullyGraded");
    assertThat(platform.gradebook.scores)
        .allMatch(it -> it.at("/submission/submittedAt").isString());
    assertThat(platform.requests).isEmpty();
  }

  @Test
  void instructorIsWarnedUntilALaunchHasALineItem() {
    Map<String, Object> programmatic = platform.launch("ida", "Instructor", assignment.toString());
    Map<String, Object> service = new HashMap<>(platform.lineItem());
    service.remove("lineitem");
    service.put("lineitems", platform.issuer() + "/lineitems");
    programmatic.put(TestLtiPlatform.GRADES, service);

    assertThat(location(launch(teacher, programmatic))).isEqualTo(platformTab());
    assertThat(location(launch(teacher, programmatic))).endsWith("/assignments/" + assignment);
    assertThat(teacher.body(platformTab())).has(mainText("sent for “Week 1”", "declarative"));

    launch(server.browser(), graded("ann"));
    launch(teacher, programmatic);
    assertThat(teacher.body(platformTab())).has(noText("declarative"));
  }

  @Test
  void failedGradeIsShownAndRetriedWithBackoff() {
    launch(server.browser(), graded("ann"));
    override("ann", 40);
    platform.faults.put(
        "/lineitem/scores", new TestLtiPlatform.PlatformResponse(503, Map.of(), ""));
    Instant now = Instant.now();
    List.of(0, 30, 60, 150).forEach(seconds -> send(now.plusSeconds(seconds)));
    assertThat(platform.requests).filteredOn("/lineitem/scores"::equals).hasSize(2);
    assertThat(teacher.body("/en/courses/" + course + "/lti"))
        .has(mainText("HTTP 503", "Failed: 1"));

    platform.faults.clear();
    send(now.plusSeconds(180));

    String page = teacher.body("/en/courses/" + course + "/lti");
    assertThat(page).has(mainText("Grades sent: 1. Failed: 0."));
    teacher.post(Html.first(page, "form[action$=/removal]").attr("action"));
    override("ann", 50);
    send(now.plusSeconds(240));
    assertThat(platform.gradebook.scores).hasSize(1);
  }

  @Test
  void zeroForMissedWorkKeepsManualGradeAndUsesNoAttempt() {
    launch(server.browser(), graded("idle"));
    launch(server.browser(), graded("excused"));
    platform.gradebook.grades.put("excused", 90.0);

    send(Instant.now().plus(PAST_DEADLINE));

    assertThat(platform.gradebook.grades).isEqualTo(Map.of("idle", 0.0, "excused", 90.0));
    assertThat(platform.gradebook.attempts).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void activityWithAnotherAssignmentLosesTheOldGrades(boolean isOldOneDeleted) {
    for (String learner : List.of("ann", "bob")) {
      launch(server.browser(), graded(learner));
      override(learner, 80);
    }
    Instant now = Instant.now();
    send(now);
    if (isOldOneDeleted) {
      bean(JdbcClient.class).sql("delete from assignment where id = ?").param(assignment).update();
    }
    assignment = newAssignment();
    override("bob", 30);

    launch(server.browser(), graded("bob"));
    send(now);

    assertThat(platform.gradebook.grades).isEqualTo(Map.of("bob", 30.0));
  }

  @Test
  void unenrolledLearnerIsExplainedAndRetriedOnlyOnRequest() {
    launch(server.browser(), graded("ann"));
    override("ann", 40);
    platform.gradebook.unenrolled.add("ann");
    Instant now = Instant.now();
    send(now);
    send(now.plusSeconds(3600));
    assertThat(platform.requests).containsOnlyOnce("/lineitem/scores");
    String page = teacher.body(platformTab());
    assertThat(page).has(mainText("<No> such student")).has(noText("Next attempt"));

    teacher.post(Html.first(page, "[formaction$=/retry]").attr("formaction"));
    send(now.plusSeconds(7200));
    assertThat(platform.requests).filteredOn("/lineitem/scores"::equals).hasSize(2);

    platform.gradebook.unenrolled.clear();
    launch(server.browser(), graded("ann"));
    send(now.plusSeconds(9000));
    assertThat(platform.gradebook.grades).containsEntry("ann", 40.0);
  }

  @Test
  void rosterEntriesAreClaimedByUserIdRatherThanByAddress() {
    List<String> learner = List.of(ROLE + "Learner");
    platform.roster.addAll(
        List.of(
            Map.of("user_id", "ida", "roles", List.of("Instructor")),
            Map.of(
                "user_id",
                "b",
                "name",
                "Bob",
                "email",
                "Bob@example.edu",
                "lis_person_sourcedid",
                "s2",
                "roles",
                List.of("Learner")),
            Map.of("user_id", "gone", "status", "Inactive", "roles", learner),
            Map.of(
                "user_id",
                33,
                "given_name",
                "Cai",
                "family_name",
                "Li",
                "status",
                "Active",
                "roles",
                learner)));
    String page = "/en/courses/" + course + "/lti";
    assertThat(teacher.post(page).getResponseBody()).has(mainText("platform: 2. Added here: 2."));
    assertThat(teacher.post(page).getResponseBody()).has(mainText("Added here: 0."));
    Map<String, Object> eve = graded("eve");
    eve.put("email", "bob@example.edu");

    launch(server.browser(), eve);
    assertThat(member("Bob").account()).isEmpty();
    launch(server.browser(), graded("b"));

    assertThat(member("Bob").account()).isPresent();
    assertThat(member("Bob").rosterIds().studentId()).isEqualTo("s2");
    assertThat(bean(CourseMemberTable.class).of(course))
        .map(CourseMember::name)
        .containsExactly("Bob", "Cai Li", "eve", "ida");
  }

  @Test
  void namesAndAddressesThatAreSharedLaterUpdateTheMembers() {
    Browser ann = server.browser();
    launch(ann, anonymous("11"));
    launch(server.browser(), anonymous("12"));
    Map<String, Object> shared = anonymous("11");
    shared.putAll(Map.of("name", "Ann Lee", "email", "ann@example.edu"));
    platform.roster.add(
        Map.of(
            "user_id",
            "12",
            "name",
            "Bob",
            "email",
            "bob@example.edu",
            "roles",
            List.of("Learner")));

    launch(ann, shared);
    teacher.post(platformTab());
    launch(ann, anonymous("11"));

    assertThat(member("Ann Lee").email()).isEqualTo("ann@example.edu");
    assertThat(member("Bob").email()).isEqualTo("bob@example.edu");
    assertThat(ann.body("/en/account")).has(elementWithText(".account-link", "Ann Lee"));
  }

  @Test
  void moodleCsvHasOnlyRowsThatMoodleCanMatch() {
    String gradebook = "/en/courses/" + course + "/gradebook";
    Map<String, Object> ann = graded("ann");
    ann.put("email", "ann@example.edu");
    launch(server.browser(), ann);
    launch(server.browser(), graded("bob"));
    assertThat(teacher.body(gradebook + ".csv?unfinished=true"))
        .hasLineCount(2)
        .matches(csv -> TestLtiGradebook.acceptsCsv(csv, 0, Set.of("ann@example.edu")));
    assertThat(teacher.body(gradebook)).has(mainText("whole file: bob", "Do not import"));

    for (String learner : List.of("ann", "bob")) {
      Map<String, Object> claims = graded(learner);
      claims.put(CORE + "lis", Map.of("person_sourcedid", "s-" + learner));
      launch(server.browser(), claims);
    }

    assertThat(teacher.body(gradebook + ".csv?unfinished=true"))
        .hasLineCount(3)
        .matches(csv -> TestLtiGradebook.acceptsCsv(csv, 1, Set.of("s-ann", "s-bob")));
    assertThat(teacher.body(gradebook)).has(mainText("“ID number”")).has(noText("whole file"));
  }

  @Test
  void moodleNonEditingTeacherIsAnAssistant() {
    platform.roster.add(Map.of("user_id", "tom", "roles", List.of("Learner")));
    platform.roster.add(Map.of("user_id", "eda", "roles", List.of("Instructor")));
    teacher.post(platformTab());

    launchAsMoodleTeacher("tom");
    launchAsMoodleTeacher("eda");
    teacher.post(platformTab());

    assertThat(member("tom").role()).hasToString("ASSISTANT");
    assertThat(member("eda").role()).hasToString("INSTRUCTOR");
  }

  @Test
  void withoutARosterAMoodleTeacherIsAnAssistantUntilSelectingContent() {
    platform.faults.put("/members", new TestLtiPlatform.PlatformResponse(503, Map.of(), ""));
    launchAsMoodleTeacher("eda");
    assertThat(member("eda").role()).hasToString("ASSISTANT");

    launch(server.browser(), from("moodle", platform.selection("eda", "Instructor")));
    launchAsMoodleTeacher("eda");

    assertThat(member("eda").role()).hasToString("INSTRUCTOR");
  }

  @Test
  void canvasAssistantHasAnEntryThatOnlyALaunchCanClaim() {
    List<String> roles =
        List.of(ROLE + "Instructor", ROLE.replace("#", "/Instructor#TeachingAssistant"));
    platform.roster.add(
        Map.of("user_id", "tam", "name", "tam", "email", "tam@example.edu", "roles", roles));
    teacher.post(platformTab());
    assertThat(member("tam").role()).hasToString("ASSISTANT");
    assertThat(member("tam").email()).endsWith(".invalid");
    Map<String, Object> claims = graded("tam");
    claims.put(CORE + "roles", roles);
    Browser tam = server.browser();

    assertThat(tam.body(location(launch(tam, claims)))).has(mainText("Week 1"));
    assertThat(member("tam").role()).hasToString("ASSISTANT");
  }

  @Test
  void firstInstructorOwnsTheCourseAndIsNeverDemoted() {
    platform.roster.add(Map.of("user_id", "ida", "roles", List.of("Learner")));

    teacher.post(platformTab());
    launch(teacher, graded("ida"));

    assertThat(member("ida").role()).hasToString("OWNER");
  }

  @Test
  void newSubmissionKeepsTheEarnedGrade() {
    Browser ann = learnerWithHalfMarks();

    ann.submitForId("paxos/acceptor", "class A {}");
    send(Instant.now());

    assertThat(platform.gradebook.grades).containsEntry("ann", 50.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leave", "delete", "delete and join"})
  void learnerWhoLaunchesAgainHasTheSameRowAndGrade(String action) {
    Browser ann = learnerWithHalfMarks();
    UUID row = member("ann").id();
    Instant later = Instant.now().plus(PAST_DEADLINE);
    ann.post(
        action.equals("leave") ? "/en/courses/" + course + "/leave" : "/en/mine/deletion",
        "sure",
        "yes");
    assertThat(member("ann").isActive()).isFalse();
    send(later);
    assertThat(
            teacher.body("/en/courses/" + course + "/gradebook.csv?unfinished=true&format=canvas"))
        .contains(",5.00");
    if (action.endsWith("join")) {
      bean(EnrolmentService.class)
          .rejoin(row, TestAccounts.signedIn(server, "Other", AccountRole.LEARNER).account().id());
    }

    launch(ann, graded("ann"));
    send(later);

    assertThat(ann.body("/en/courses/" + course)).has(mainText("Week 1"));
    assertThat(bean(CourseMemberTable.class).of(course))
        .map(CourseMember::id)
        .containsExactly(row, member("ida").id());
    assertThat(platform.gradebook.scores).hasSize(1);
  }

  @Test
  void removedLearnerIsRefusedEvenWithANewAccount() {
    Browser ann = learnerWithHalfMarks();
    teacher.post("/en/courses/" + course + "/members/" + member("ann").id() + "/removal");
    assertThat(launch(server.browser(), graded("ann")).getResponseBody())
        .has(mainText("You were removed"));

    ann.post("/en/mine/deletion", "sure", "yes");
    platform.roster.add(Map.of("user_id", "ann", "roles", List.of("Learner")));
    teacher.post(platformTab());
    send(Instant.now().plus(PAST_DEADLINE));

    assertThat(member("ann").account()).isEmpty();
    assertThat(launch(ann, graded("ann")).getResponseBody()).has(mainText("You were removed"));
    assertThat(platform.gradebook.grades).containsEntry("ann", 50.0);
  }

  private Browser learnerWithHalfMarks() {
    Browser ann = server.browser();
    launch(ann, graded("ann"));
    ann.post("/en/quizzes/hello-fault/duplicate-request", "answer", "2");
    send(Instant.now());
    assertThat(platform.gradebook.grades).containsEntry("ann", 50.0);
    return ann;
  }

  private void launchAsMoodleTeacher(String user) {
    launch(server.browser(), from("moodle", platform.launch(user, "Instructor")));
  }

  /// A launch with Moodle's default privacy settings.
  private Map<String, Object> anonymous(String user) {
    Map<String, Object> claims = graded(user);
    claims.remove("name");
    return claims;
  }
}
