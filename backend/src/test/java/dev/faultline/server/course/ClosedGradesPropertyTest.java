package dev.faultline.server.course;

import static dev.faultline.server.fixture.TestTerm.BROKEN;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.QUIZ;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.account.AccountTable;
import dev.faultline.content.model.CaseDesign;
import dev.faultline.content.model.Language;
import dev.faultline.infrastructure.cluster.NodeOptions;
import dev.faultline.infrastructure.visitor.Requester;
import dev.faultline.learning.submission.SubmissionTable;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.RandomTeamTerm;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestCase;
import dev.faultline.server.fixture.TestCluster;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.sim.replay.ShareLinkToken;
import dev.faultline.teaching.course.CourseAuditLog;
import dev.faultline.teaching.course.LearnerSchedule;
import dev.faultline.teaching.course.grade.AssignmentGrade;
import dev.faultline.teaching.course.grade.GradeService;
import dev.faultline.teaching.course.grade.ItemGrade;
import dev.faultline.teaching.course.grade.LearnerGrades;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// No sequence of a learner's actions changes a closed grade or an existing audit entry, and only a
/// later deadline reopens one. Work from a page that shows an account is stored for it, or refused.
/// [RandomTeamTerm] adds teams, free late days and understanding checks. A move between sections,
/// an excusal or a category changes no closed grade either.
@Tag("integration")
class ClosedGradesPropertyTest {

  private static final int SEEDS = Boolean.getBoolean("faultline.full") ? 30 : 4;
  private static final int ASSIGNMENTS = 6;
  private static final int ACTIONS_PER_HOUR = 12;
  private static final List<TermAction> ACTIONS = List.of(TermAction.values());

  private static final String PANEL =
      new ShareLinkToken.Panel(
              "remote",
              1,
              new ShareLinkToken.Base.Preset("calm"),
              new ShareLinkToken.StrategyRef.Engine(),
              List.of())
          .encode();

  private enum TermAction {
    SUBMIT,
    ANSWER,
    DESIGN,
    REVEAL,
    WORK_ANONYMOUSLY,
    SIGN_OUT,
    SIGN_IN,
    MERGE,
    LEAVE,
    DELETE,
    REJOIN,
    START,
    END_SESSION,
    EXTEND,
    ACCOMMODATE,
    DEBUG
  }

  @Test
  void holdsOnH2() {
    check(SharedServers.scripted(TestTerm.grader().withoutDelay()));
  }

  @Test
  void holdsOnPostgres(@TempDir Path data) throws IOException {
    try (TestCluster cluster = new TestCluster(data)) {
      check(
          cluster.start(
              NodeOptions.NodeRole.BOTH, Optional.of(TestTerm.grader().withoutDelay()), Map.of()));
    }
  }

  private static void check(TestServer server) {
    Set<Double> grades = new HashSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      grades.addAll(new RandomTerm(TestTerm.create(server), seed).run());
    }
    assertThat(grades).as("the closed grades vary").hasSizeGreaterThan(3);
    Set<String> seen = new HashSet<>();
    for (int seed = 0; seed < SEEDS / 2; seed++) {
      seen.addAll(new RandomTeamTerm(TestTerm.create(server), seed).run());
    }
    assertThat(seen)
        .as("what the closed grades include")
        .contains("shared work", "free days", "penalty", "check");
    Set<Double> marks = new HashSet<>();
    for (int seed = 0; seed < SEEDS - 1; seed++) {
      marks.addAll(new RandomMarkedTerm(TestTerm.create(server), seed).run());
    }
    assertThat(marks).as("the marks by hand vary").hasSizeGreaterThan(3);
  }

  /// One assignment closes each hour.
  private static final class RandomTerm {
    private final TestTerm term;
    private final TestCase study;
    private final Random random;
    private final Random rules;
    private final Browser otherDevice;
    private final List<String> history = new ArrayList<>();
    private final Map<UUID, Double> closed = new HashMap<>();
    private final List<String> assignments = new ArrayList<>();
    private List<CourseAuditLog.AuditEntry> log = List.of();

    /// What the learner's open page shows. It changes only when they sign in or out there.
    private String shownAccount;

    private String lastSubmission = "";

    RandomTerm(TestTerm term, int seed) {
      this.term = term;
      this.study = TestCase.of(term.server(), TestCase.FIRST);
      this.random = new Random(seed);
      this.rules = new Random(~seed);
      this.otherDevice = term.server().browser();
      history.add("seed " + seed);
      this.shownAccount = term.course().learner().account().id().toString();
    }

    Collection<Double> run() {
      for (int hour = 0; hour < ASSIGNMENTS; hour++) {
        boolean isAssessed = random.nextInt(3) == 0;
        String id =
            term.assign(
                "EXERCISE:" + COFFEE,
                "item",
                "QUIZ:" + QUIZ,
                "item",
                study.item(),
                "due",
                term.in(60 * hour + 50),
                "assessed",
                String.valueOf(isAssessed),
                "limitMinutes",
                isAssessed && random.nextBoolean() ? "40" : "",
                "maxAttempts",
                isAssessed && random.nextBoolean() ? "2" : "",
                random.nextInt(5) == 0 ? "withholds" : "weight",
                "1");
        assignments.add(id);
        for (String section : List.of("Early", "Late")) {
          term.moveToSection(section);
          term.setSectionTimes(
              id, section, "due", term.in(60 * hour + (section.equals("Early") ? 20 : 110)));
        }
        if (hour == ASSIGNMENTS - 1) {
          term.teacher()
              .post(term.learnerPage() + "/overrides/" + id, "percent", "7", "reason", "Copied");
        }
      }
      for (int hour = 0; hour <= ASSIGNMENTS; hour++) {
        for (int i = 0; i < ACTIONS_PER_HOUR; i++) {
          checkRecords();
          act(ACTIONS.get(random.nextInt(ACTIONS.size())));
        }
        changeRules();
        checkRecords();
        history.add("an hour passes");
        term.waitMinutes(60);
      }
      checkRecords();
      assertThat(closed).as("every grade becomes final: %s", history).hasSize(ASSIGNMENTS);
      return closed.values();
    }

    private void act(TermAction action) {
      history.add(action.name());
      Browser browser = term.learner();
      switch (action) {
        case SUBMIT -> submit(List.of(RIGHT, WRONG, BROKEN).get(random.nextInt(3)));
        case ANSWER ->
            post(browser, "/en/quizzes/" + QUIZ, "answer", random.nextBoolean() ? "1" : "2");
        case DESIGN -> design(browser, random.nextBoolean() ? study.right() : study.wrong());
        case REVEAL -> {
          submit(WRONG);
          post(browser, lastSubmission + "/solution");
        }
        case WORK_ANONYMOUSLY -> {
          term.submit(otherDevice.with("session", ""), COFFEE, RIGHT);
          post(otherDevice, "/en/quizzes/" + QUIZ, "answer", "2");
          design(otherDevice, study.right());
        }
        case SIGN_OUT -> {
          post(browser, "/en/sign-out");
          shownAccount = Requester.ANONYMOUS;
        }
        case SIGN_IN -> signIn();
        case MERGE -> post(term.signIn(otherDevice), "/en/sign-out");
        case LEAVE -> post(browser, term.page() + "/leave");
        case DELETE -> post(browser, "/en/mine/deletion", "sure", "yes");
        case REJOIN -> post(signIn(), term.joinLink());
        case START ->
            assignments.forEach(id -> post(browser, term.page() + "/assignments/" + id + "/start"));
        case END_SESSION -> term.endSessions();
        case EXTEND -> extend(assignments.get(random.nextInt(ASSIGNMENTS)));
        case ACCOMMODATE ->
            post(
                term.teacher(),
                term.learnerPage() + "/accommodation",
                "timeFactor",
                random.nextBoolean() ? "1" : "2");
        case DEBUG -> debug();
      }
    }

    private void changeRules() {
      String section = rules.nextBoolean() ? "Early" : "Late";
      history.add("moved to " + section);
      term.moveToSection(section);
      String excusal = "/excusals/" + assignments.get(rules.nextInt(ASSIGNMENTS));
      term.saveForLearner(excusal, "excused", "yes");
      term.save(
          "/categories",
          "name1",
          "All",
          "weight1",
          "1",
          "drops1",
          String.valueOf(rules.nextInt(3)),
          "save",
          "yes");
      term.saveForLearner("/late-days", "extraDays", String.valueOf(rules.nextInt(3)));
      term.saveForLearner(excusal, "excused", "no");
    }

    private Browser signIn() {
      term.signIn(term.learner());
      shownAccount =
          term.server()
              .context()
              .getBean(AccountTable.class)
              .withEmail(term.course().member().email())
              .orElseThrow()
              .id()
              .toString();
      return term.learner();
    }

    private void submit(String source) {
      EntityExchangeResult<String> response =
          term.learner()
              .post(
                  "/en/exercises/" + COFFEE + "/submissions",
                  "_account",
                  shownAccount,
                  "source",
                  source,
                  "mode",
                  "submit");
      assertThat(response.getStatus().value()).as("%s", history).isIn(303, 401, 409);
      URI page = response.getResponseHeaders().getLocation();
      if (page != null) {
        lastSubmission = page.getPath();
        term.finishGrading();
        UUID id = UUID.fromString(lastSubmission.substring(lastSubmission.lastIndexOf('/') + 1));
        UUID owner =
            term.server().context().getBean(SubmissionTable.class).find(id).orElseThrow().visitor();
        assertThat(shownAccount).as("%s", history).isIn(Requester.ANONYMOUS, owner.toString());
      }
    }

    private void design(Browser browser, CaseDesign design) {
      assertThat(study.post(browser, design).getStatus().value())
          .as("%s", history)
          .isIn(303, 401, 409);
    }

    /// Changes one part of the extension, and checks that the others stay.
    private void extend(String id) {
      LearnerSchedule before = term.record(id).schedule();
      String due = term.in(30);
      boolean movesDeadline =
          random.nextBoolean() && due.compareTo(term.course().course().format(before.dueAt())) > 0;
      String field =
          movesDeadline ? "due" : random.nextBoolean() ? "extraMinutes" : "extraAttempts";
      assertThat(term.extend(id, field, movesDeadline ? due : "30").getStatus().value())
          .as("%s", history)
          .isEqualTo(303);
      LearnerSchedule after = term.record(id).schedule();
      assertThat(after.dueAt().equals(before.dueAt())).as("%s", history).isEqualTo(!movesDeadline);
      assertThat(field.equals("extraMinutes") || after.minutes() == before.minutes())
          .as("%s", history)
          .isTrue();
      assertThat(field.equals("extraAttempts") || after.attempts() == before.attempts())
          .as("%s", history)
          .isTrue();
      if (movesDeadline) {
        closed.remove(UUID.fromString(id));
      }
    }

    /// Trying a right solution in the debugger changes no grade, open or closed, and uses no
    /// attempt.
    private void debug() {
      List<List<ItemGrade>> before = itemGrades();
      String path =
          (lastSubmission.isEmpty() ? "/en/submissions/" + UUID.randomUUID() : lastSubmission)
              + "/debug";
      // The scripted grader cannot replay a run, so a request that reaches it gets 503.
      assertThat(term.learner().post(path, "panel", PANEL, "source", RIGHT).getStatus().value())
          .as("%s", history)
          .isIn(404, 503);
      ask(path.replace("submissions", "ask").replace("/debug", "?panel=" + PANEL));
      assertThat(itemGrades()).as("%s", history).isEqualTo(before);
    }

    /// If the learner may ask, the instructor tries a fix and replies.
    private void ask(String form) {
      EntityExchangeResult<String> asked = term.learner().post(form, "text", "Why?");
      assertThat(asked.getStatus().value()).as("%s", history).isIn(303, 401, 404);
      URI thread = asked.getResponseHeaders().getLocation();
      if (thread != null) {
        assertThat(term.teacher().body(term.page() + "/threads")).contains(thread.getPath());
        term.teacher().body(term.page() + "/stuck-learners");
        post(term.teacher(), thread + "/state", "change", "claim");
        assertThat(term.teacher().post(thread + "/debug", "source", RIGHT).getStatus().value())
            .isEqualTo(503);
        post(term.teacher(), thread.getPath(), "text", "Because");
        assertThat(term.learner().body(thread.getPath())).contains("Because");
      }
    }

    private List<List<ItemGrade>> itemGrades() {
      LearnerGrades grades =
          term.server().context().getBean(GradeService.class).of(term.course().member());
      return assignments.stream()
          .map(id -> grades.find(UUID.fromString(id)).orElseThrow().items())
          .toList();
    }

    private void post(Browser browser, String path, String... fields) {
      assertThat(browser.post(path, fields).getStatus().value()).as("%s", history).isLessThan(500);
    }

    private void checkRecords() {
      UUID course = term.course().course().id();
      List<LearnerGrades> rows =
          term.server().context().getBean(GradeService.class).gradebook(course);
      assertThat(rows).as("%s", history).hasSize(1);
      Map<UUID, Double> now =
          rows.getFirst().assignments().stream()
              .filter(it -> it.dueAt().isBefore(term.server().clock().instant()) && !it.isPending())
              .collect(Collectors.toMap(it -> it.assignment().id(), AssignmentGrade::percent));
      assertThat(now).as("%s", history).containsAllEntriesOf(closed);
      closed.putAll(now);
      List<CourseAuditLog.AuditEntry> entries =
          term.server()
              .context()
              .getBean(CourseAuditLog.class)
              .page(course, Long.MAX_VALUE, 1000, Language.EN, Set.of());
      assertThat(entries).as("%s", history).containsAll(log);
      log = entries;
    }
  }
}
