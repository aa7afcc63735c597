package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.elementsInOrder;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.account.userdata.UserRecordsService;
import dev.faultline.learning.coursework.ItemKey;
import dev.faultline.learning.coursework.ItemKind;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.MemberItem;
import dev.faultline.teaching.course.thread.ThreadKind;
import dev.faultline.teaching.course.thread.ThreadSubject;
import dev.faultline.teaching.course.thread.ThreadWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Threads, the inbox, and share links with code.
@Tag("integration")
class QuestionsTest {
  private final TestTerm lea = TestTerm.create(SharedServers.scripted(TestTerm.grader()));
  private final TestTerm max = lea.withNewLearner("Max");
  private final TestTerm zoe = lea.withNewLearner("Zoe");
  private final String inbox = lea.page() + "/threads";

  @Test
  void assistantSeesOnlyTheQuestionsOfTheirSection() {
    lea.moveToSection("A");
    max.moveToSection("B");
    String own = lea.ask("Why?");
    String other = max.ask("How?");
    bean(CourseMemberTable.class)
        .setRole(zoe.course().member().id(), CourseMember.CourseRole.ASSISTANT);

    zoe.saveForLearner("/assisted-sections", "section", "A");

    assertThat(zoe.learner().body(inbox)).has(links(own));
    assertThat(lea.teacher().body(inbox + "?section=B")).has(links(other)).has(noLink(own));
    assertClosedTo(zoe, other);
  }

  @Test
  void replyReachesOnlyTheLearnerAsTextWithLinks() {
    String thread = lea.ask("Why <b>this</b>?");
    assertThat(lea.teacher().body(lea.page() + "/thread-count")).has(mainText("reply: 1"));

    lea.teacher().post(thread, "text", "See Log.java:3, Step 7 and 第 2 行, before deadline 9.");

    String notices = "/en/assigned?kind=EXERCISE&id=" + COFFEE;
    assertThat(lea.learner().body(notices)).has(mainText("new message")).has(links(thread));
    assertThat(lea.learner().body(inbox)).has(mainText("New message"));
    lea.learner().get(thread);
    assertThat(lea.learner().body(notices)).has(links(thread)).has(noText("new message"));
    assertThat(lea.learner().body(thread))
        .has(mainText(WRONG, "deadline 9"))
        .has(mainText("<b>this"))
        .has(
            elements(
                "[data-place='line 3'][data-file='Log.java']",
                "[data-place='step 7']",
                "[data-place='line 2']"));
    assertThat(lea.learner().body(inbox)).has(noText("New message"));
    assertThat(lea.teacher().body(lea.page() + "/audit")).has(mainText("Gave help with " + COFFEE));
    assertClosedTo(max, thread);
  }

  @Test
  void doubleClickAddsOneMessageAndARefusalKeepsTheText() {
    String form = lea.submit(lea.learner(), COFFEE, WRONG).replace("submissions", "ask");

    List<CompletableFuture<Integer>> clicks =
        Stream.generate(() ->
                CompletableFuture.supplyAsync(
                    () -> status(lea.learner().post(form, "text", "Why?")),
                    Thread::startVirtualThread))
            .limit(2)
            .toList();

    assertThat(clicks).map(CompletableFuture::join).containsOnly(303);
    assertThat(lea.learner().post(form, "text", "x".repeat(8001)).getResponseBody())
        .has(mainText("8001 characters", "x".repeat(8001)));
    assertThat(lea.teacher().body(lea.page() + "/thread-count"))
        .has(elementWithText("a", "Waiting for a reply: 1"));
    assertThat(status(max.learner().get(form))).isEqualTo(404);
    assertThat(status(lea.teacher().get(form))).as("not assigned").isEqualTo(404);
    assertThat(
            IntStream.range(0, 10).map(it -> status(lea.learner().post(form, "text", "No. " + it))))
        .endsWith(303, 409);
  }

  @Test
  void inboxShowsTheLongestWaitFirstAndWhoIsAnswering() {
    String first = max.ask("First");
    lea.waitMinutes(10);
    String second = lea.ask("Second");
    max.learner().post(first, "text", "Still there?");
    bean(CourseMemberTable.class)
        .setRole(zoe.course().member().id(), CourseMember.CourseRole.ASSISTANT);

    zoe.learner().post(first + "/state", "change", "claim");
    lea.teacher().post(first + "/state", "change", "claim");

    assertThat(lea.teacher().body(inbox))
        .has(
            elementsInOrder(
                ":containsOwn((2))",
                "[href='" + first + "']",
                ":containsOwn(Zoe is answering)",
                ":containsOwn(10 min)",
                "[href='" + second + "']"));
    lea.teacher()
        .post(first + "/state", "change", "claim", "from", zoe.course().member().id().toString());
    assertThat(max.learner().body(first)).has(mainText("Ida is answering"));
    lea.waitMinutes(31);
    assertThat(status(max.learner().post(first + "/state", "change", "claim"))).isEqualTo(404);
    assertThat(lea.teacher().body(inbox)).has(noText("is answering"));
    lea.teacher().post(first + "/state", "change", "close");
    assertThat(lea.teacher().body(inbox))
        .has(
            elementsInOrder(
                "[href='" + second + "']", "[href='" + first + "']", ":containsOwn(Resolved)"));
  }

  @Test
  void stuckLearnerIsListedUntilStaffOfferHelpOrTheyPass() {
    lea.assign("EXERCISE:" + COFFEE);
    String stuck = lea.page() + "/stuck-learners";
    String form = "";
    for (int i = 0; i < 5; i++) {
      assertThat(lea.teacher().body(stuck)).has(noText("Offer help"));
      max.learner().submitForId(COFFEE, WRONG);
      form = lea.submit(lea.learner(), COFFEE, WRONG).replace("submissions", "ask");
    }
    assertThat(lea.teacher().body(stuck)).has(mainText("5 failures", "Max")).has(links(form));

    lea.teacher().post(form, "text", "Need a hand?");
    max.submit(max.learner(), COFFEE, RIGHT);

    assertThat(lea.teacher().body(stuck)).has(noText("Offer help"));
    assertThat(lea.learner().body(inbox)).has(mainText("Need a hand?", "New message"));
  }

  @Test
  void questionStaysWithTheTeamThatAskedIt() {
    TestTeams teams = TestTeams.assign(lea, COFFEE);
    teams.form("Red", lea, max);
    teams.form("Blue", zoe);
    String thread = lea.ask("Why?");

    teams.form("Blue", lea);

    assertThat(max.learner().body(thread)).has(mainText(WRONG));
    assertClosedTo(zoe, thread);
  }

  @Test
  void teammateWhoHasNotStartedTheExamIsLeftOut() {
    String form = lea.submit(lea.learner(), COFFEE, WRONG).replace("submissions", "ask");
    TestTeams.assign(lea, COFFEE, "limitMinutes", "10").form("Red", lea, max);

    assertClosedTo(
        max,
        String.valueOf(
            lea.learner().post(form, "text", "Why?").getResponseHeaders().getLocation()));
  }

  @Test
  void questionsAreExportedAndDeletedWithTheAccount() throws IOException {
    TestTeams.assign(lea, COFFEE).form("Red", lea, max);
    String own = lea.ask("=1+1");
    String other = max.ask("Why?");
    lea.learner().post(other, "text", "Me too");

    assertThat(exportedThreads()).contains("'=1+1", "Me too", WRONG);
    bean(UserRecordsService.class).delete(lea.course().learner().account().id());

    assertThat(status(lea.teacher().get(own))).isEqualTo(404);
    assertThat(lea.teacher().body(other)).has(mainText("Why?")).doesNotContain("Me too");
    lea.teacher().post(other, "text", "Because");
    assertThat(status(lea.teacher().post(lea.page() + "/deletion", "title", "Distributed Systems")))
        .isEqualTo(303);
  }

  @Test
  void sharedCodeIsHiddenWhileTheExerciseIsAssessedForOwnerOrReader() {
    String verdict = lea.submit(lea.learner(), COFFEE, WRONG);
    lea.learner().post(verdict + "/shared");
    String link =
        Pattern.compile("/en/shared/[\\w-]+")
            .matcher(lea.learner().body(verdict))
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    Browser stranger = lea.server().browser();
    assertThat(stranger.body(link)).doesNotContain(WRONG);
    lea.learner().post(verdict + "/shared/code?include=true");
    assertThat(stranger.body(link)).has(mainText(WRONG));
    assertThat(TestCourse.create(lea.server(), COFFEE).learner().browser().body(link))
        .doesNotContain(WRONG);

    lea.assign("EXERCISE:" + COFFEE, "assessed", "true");
    lea.learner().post(lea.page() + "/leave");

    assertThat(stranger.body(link)).doesNotContain(WRONG);
    assertThat(lea.learner().body(verdict)).has(mainText("hides your code"));
    lea.waitMinutes(62);
    assertThat(stranger.body(link)).has(mainText(WRONG));
  }

  @Test
  void lineCommentHasNoPageAndAResolvedRegradeRequestIsFinal() {
    MemberItem cell =
        new MemberItem(
            lea.course().member().id(),
            lea.course().assignment().id(),
            new ItemKey(ItemKind.WRITTEN, UUID.randomUUID().toString()));
    UUID comment = UUID.randomUUID();
    UUID request = UUID.randomUUID();
    ThreadWriter threads = bean(ThreadWriter.class);
    threads.open(
        comment,
        ThreadSubject.of(ThreadKind.LINE_COMMENT, cell, ""),
        lea.course().member(),
        "Held back");
    threads.open(
        request,
        ThreadSubject.of(ThreadKind.REGRADE, cell, ""),
        lea.course().member(),
        "Please check");
    String page = inbox + "/" + request;
    assertThat(lea.teacher().body(inbox)).has(mainText("Regrade request")).has(links(page));

    lea.teacher().post(page + "/state", "change", "close");

    assertThat(lea.learner().post(page, "text", "And page 2?").getResponseBody())
        .has(mainText("Only course staff can reopen", "And page 2?"));
    assertThat(status(lea.learner().post(page + "/state", "change", "reopen"))).isEqualTo(409);
    assertClosedTo(lea, inbox + "/" + comment);
  }

  private void assertClosedTo(TestTerm other, String thread) {
    Browser browser = other.learner();
    assertThat(
            List.of(
                browser.get(thread),
                browser.post(thread, "text", "Hi"),
                browser.post(thread + "/state", "change", "close"),
                browser.post(thread + "/debug")))
        .map(QuestionsTest::status)
        .containsOnly(404);
    assertThat(browser.body(inbox)).has(noLink(thread));
  }

  private String exportedThreads() throws IOException {
    byte[] zip =
        lea.learner()
            .to("GET", "/api/mine.zip")
            .exchange()
            .expectBody()
            .returnResult()
            .getResponseBody();
    StringBuilder text = new StringBuilder();
    try (ZipInputStream in =
        new ZipInputStream(new ByteArrayInputStream(Objects.requireNonNull(zip)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (entry.getName().contains("threads")) {
          text.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
      }
    }
    return text.toString();
  }

  private <T> T bean(Class<T> type) {
    return lea.server().context().getBean(type);
  }

  private static int status(EntityExchangeResult<String> response) {
    return response.getStatus().value();
  }
}
