package dev.faultline.server.access;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Exercise;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.learning.casestudy.TestCaseStudy;
import dev.faultline.learning.submission.StoredSubmission;
import dev.faultline.learning.submission.VerdictShareTable;
import dev.faultline.learning.submission.queue.SubmissionService;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.CustomLesson;
import dev.faultline.server.fixture.Routes;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.TokenClient;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.EnrolmentService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.MediaType;
import org.springframework.test.web.reactive.server.EntityExchangeResult;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.util.MultiValueMap;

/// Tries every route on the items of a timed assessment that withholds results. Each caller made a
/// submission before it was assigned. The expected statuses are in `assessment-access.txt`.
@Tag("slow")
class AssessmentAccessTest {

  private static final String QUIZ =
      "\n:::quiz sum\nIs the total secret?\n\n- [x] Yes\n  > It is.\n- [ ] No\n  > It is.\n:::\n\n![A box](box.svg)\n";

  /// Parts of the exercise's task and of the quiz's question.
  private static final List<String> SECRETS =
      List.of("Apply each addition once", "Is the total secret");

  /// The visits that GET requests share, by caller and by whether there is a submission.
  private static final Map<Map.Entry<Caller, Boolean>, Visit> READERS = new HashMap<>();

  private static TestServer server;
  private static CustomLesson lesson;
  private static TestTerm term;
  private static String exam;
  private static String report;
  private static String image;
  private static String starter;

  /// The columns of the table.
  private enum Caller {
    STRANGER,
    BEFORE_START,
    WITHHELD,
    REMOVED,
    ASSISTANT
  }

  @BeforeAll
  static void assign() throws IOException {
    server = SharedServers.real();
    READERS.clear();
    lesson = CustomLesson.publishedOn(server);
    lesson.change(
        "box.svg", _ -> "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 9 9\"/>");
    lesson.change("lesson.en.md", text -> text + QUIZ);
    String study = TestCaseStudy.addTo(lesson);
    term = new TestTerm(server, lesson.author().course());
    String id = lesson.author().published();
    exam =
        term.assign(
            "EXERCISE:" + lesson.exercise(),
            "item",
            "PUZZLE:" + id + "/twice",
            "item",
            "QUIZ:" + id + "/sum",
            "item",
            "CASE:" + study,
            "manualKind",
            "WRITTEN",
            "manualTitle",
            SECRETS.getLast(),
            "assessed",
            "true",
            "limitMinutes",
            "60",
            "withholds",
            "on");
    report = term.record(exam).items().getLast().item().id();
    String page = term.teacher().body(lesson.page());
    assertThat(page).has(mainText(SECRETS.toArray(String[]::new)));
    image = find("/files/([^/]+)/", page);
    starter = lesson.text("counter/Starter.java");
  }

  static List<RoleAccessTest.RoleRow> rows() throws IOException {
    return RoleAccessTest.rowsIn(Path.of("src/test/resources/assessment-access.txt"));
  }

  @Test
  void everyRouteHasItsRow() throws IOException {
    assertThat(rows())
        .map(RoleAccessTest.RoleRow::route)
        .containsExactlyInAnyOrderElementsOf(Routes.of(server));
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("rows")
  void routeRespondsToEachCallerAsListed(RoleAccessTest.RoleRow row) {
    List<Integer> statuses = new ArrayList<>();
    for (Caller caller : Caller.values()) {
      EntityExchangeResult<String> response = visit(caller, row).send(row);
      statuses.add(response.getStatus().value());
      if (caller != Caller.WITHHELD && caller != Caller.ASSISTANT) {
        assertThat(String.valueOf(response.getResponseBody()))
            .as("%s by %s", row.route(), caller)
            .doesNotContain(SECRETS);
      }
    }
    assertThat(statuses).as(row.route()).isEqualTo(row.statuses());
  }

  /// Each change comes from a new account, since some routes end its session or its membership.
  private static Visit visit(Caller caller, RoleAccessTest.RoleRow row) {
    boolean submits = row.pattern().matches(".*(/submissions/|/ask/|/runs/|/shared/|/latest).*");
    return row.method().equals("GET")
        ? READERS.computeIfAbsent(Map.entry(caller, submits), _ -> new Visit(caller, submits))
        : new Visit(caller, submits);
  }

  private static String find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  private static <T> T bean(Class<T> type) {
    return server.context().getBean(type);
  }

  /// A new account in the situation of a caller.
  private static final class Visit {

    private final TestAccounts.TestUser user =
        TestAccounts.signedIn(server, "Val", AccountRole.LEARNER);
    private String submission = UUID.randomUUID().toString();
    private String run = "";
    private String share = "";

    Visit(Caller caller, boolean submits) {
      if (submits) {
        submit();
      }
      CourseMember member =
          CourseMember.of(
              lesson.author().id(),
              user.account(),
              caller == Caller.ASSISTANT
                  ? CourseMember.CourseRole.ASSISTANT
                  : CourseMember.CourseRole.LEARNER);
      if (caller != Caller.STRANGER) {
        bean(CourseMemberTable.class).insert(member);
      }
      if (caller == Caller.WITHHELD || caller == Caller.REMOVED) {
        user.browser().post(term.page() + "/assignments/" + exam + "/start");
      }
      if (caller == Caller.REMOVED) {
        bean(EnrolmentService.class).end(member.id(), CourseMember.MemberStatus.REMOVED);
      }
    }

    EntityExchangeResult<String> send(RoleAccessTest.RoleRow row) {
      Browser browser = user.browser();
      String path = path(row.pattern());
      WebTestClient.RequestBodySpec request =
          browser.to(row.method(), path).header("X-XSRF-TOKEN", browser.csrf());
      if (path.contains("ide-submissions")) {
        request.header("Authorization", "Bearer " + TokenClient.create(server, browser).token());
      }
      if (row.method().equals("GET")) {
        return browser.send(request);
      }
      if (path.startsWith("/api/exercises/")) {
        request
            .contentType(MediaType.APPLICATION_OCTET_STREAM)
            .bodyValue(starter.getBytes(StandardCharsets.UTF_8));
      } else if (path.startsWith("/api/") || path.startsWith("/drafts/")) {
        request
            .contentType(MediaType.APPLICATION_JSON)
            .bodyValue(Map.of("source", starter, "version", "a-1"));
      } else {
        request
            .contentType(MediaType.APPLICATION_FORM_URLENCODED)
            .bodyValue(
                MultiValueMap.fromSingleValue(
                    Map.of("source", starter, "mode", "run", "run", run, "answer", "1")));
      }
      return browser.send(request);
    }

    private void submit() {
      Exercise exercise =
          bean(ContentSnapshotHolder.class)
              .current()
              .catalogue()
              .exercise(lesson.exercise())
              .orElseThrow();
      StoredSubmission stored =
          bean(SubmissionService.class)
              .submit(
                  user.account().id(),
                  "127.0.0.1",
                  exercise,
                  List.of(new SourceFile("", starter)),
                  Submission.Mode.SUBMIT);
      submission = stored.id().toString();
      run = find("/runs/(\\w+)", user.browser().body("/en/submissions/" + submission + "/events"));
      bean(VerdictShareTable.class).share(stored);
      share = bean(VerdictShareTable.class).token(stored.id()).orElseThrow();
    }

    private String path(String pattern) {
      String query =
          pattern.startsWith("/api/exercises/")
              ? "?mode=run"
              : pattern.endsWith("/assigned")
                  ? "?kind=EXERCISE&id=" + lesson.exercise()
                  : pattern.contains("/search") ? "?q=addition+total" : "";
      return pattern
              .replace("{language:zh|en}", "en")
              .replace("/cases/{lesson}/{name}", "/cases/{lesson}/" + TestCaseStudy.NAME)
              .replace("{number}", "2")
              .replace("{lesson}", lesson.author().published())
              .replace(
                  "{exercise}", pattern.matches(".*/(solutions|reveal|best)") ? "twice" : "counter")
              .replace("/files/{id}/{name}", "/files/" + image + "/box.svg")
              .replace("{page}", "first-steps")
              .replace("{name}", "sum")
              .replace("{id}", submission)
              .replace("{submission}", submission)
              .replace("{family}", "lossy")
              .replace("{round}", "1")
              .replace("{question}", "0")
              .replace("{kind:figure|experiment|puzzle}", "figure")
              .replace("{hash}", run)
              .replace("{version}", "a-1")
              .replace("/shared/{token}", "/shared/" + share)
              .replace("/en/explore/{token}", lesson.panel())
              .replace("{course}", lesson.author().id().toString())
              .replace("{item}", report)
              .replace("{assignment}", exam)
              .replace("{member}", term.course().member().id().toString())
              .replace("{code}", term.course().course().joinCode())
              .replace("{engine:[a-z]+}", "remote")
              .replace("{preset:[a-z][a-z0-9-]*}", "calm")
              .replace("{exhibit}", "sketch")
              .replace("{*name}", "site.css")
              .replaceAll("\\{\\w+}", UUID.randomUUID().toString())
          + query;
    }
  }
}
