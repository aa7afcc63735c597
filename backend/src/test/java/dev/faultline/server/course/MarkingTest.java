package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.Html.oneElement;
import static dev.faultline.server.fixture.Html.textOnce;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.learning.exercise.project.ProjectZip;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.marking.AnswerFileSweeper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Marks by hand, through their pages. [RandomMarkedTerm] covers the computation of grades.
@Tag("integration")
class MarkingTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm lea = TestTerm.create(server);
  private final Browser ida = lea.teacher();

  @Test
  void markIsPendingAndSecretUntilItIsReleased() throws IOException {
    TestMarking report = TestMarking.assign(lea, "WRITTEN");
    report.answer(
        lea, "# Design\n\n<script>x</script> ![a](/b) [c](javascript:d)\n\n| k |\n|---|\n| v |");
    lea.waitMinutes(90);
    report.rubric(4, "");
    assertThat(report.mark(lea)).isEqualTo(400);
    assertThat(report.mark(lea, "adjustment", "1", "at", "8", "comment", "Why")).isEqualTo(400);
    report.mark(
        lea, "adjustment", "7.25", "feedback", "=Lucid <b>", "at", "3", "comment", "Unclear");

    assertThat(lea.learner().body(report.path()))
        .has(mainText("Pending"))
        .has(elementWithText("h3", "Design"))
        .has(elementWithText("td", "v"))
        .has(mainText("<script>x"))
        .doesNotContain("7.25", "Lucid", "Unclear")
        .has(noElement("img", "[href^=javascript]"));
    assertThat(export()).contains("# Design").doesNotContain("7.25 ", "Lucid", "Unclear");
    assertThat(lea.learner().body(lea.page())).has(mainText("? / 10"));
    assertThat(ida.body(lea.page())).has(mainText("1 to mark or release"));
    assertThat(ida.body(lea.learnerPage())).has(links(report.markPage(lea)));
    assertThat(lea.json("/grades").get(0).path("total").isNull()).isTrue();
    assertThat(ida.body(lea.page() + "/gradebook.csv?unfinished=true")).contains("Lea,,,");

    report.release();

    assertThat(lea.grade(report.assignment())).isEqualTo(72.5);
    assertThat(lea.learner().body(report.path()))
        .has(mainText("7.25 / 10", "Not earned (4): Invariant", "Unclear"))
        .has(mainText("Lucid <b>"));
    assertThat(export()).contains("'=Lucid", "Unclear");
  }

  @Test
  void markersGetDifferentWorkAndNeverOverwriteEachOther() {
    TestMarking report = TestMarking.assign(lea, "WRITTEN");
    TestTerm max = lea.withNewLearner("Max");
    Browser tom = assistant().learner();
    report.answer(lea, "One");
    report.answer(max, "Two");
    ida.body(report.markPage(lea));
    assertThat(tom.get(report.path() + "/next").getResponseHeaders().getLocation())
        .hasPath(report.markPage(max));

    String work = report.work(lea);
    List<EntityExchangeResult<String>> responses =
        Stream.of(ida, tom)
            .map(it ->
                CompletableFuture.supplyAsync(
                    () ->
                        it.post(
                            report.markPage(lea),
                            "work",
                            work,
                            "revision",
                            "0",
                            "adjustment",
                            "5",
                            "feedback",
                            it.equals(ida) ? "Hers" : "Toms"),
                    Thread::startVirtualThread))
            .toList()
            .stream()
            .map(CompletableFuture::join)
            .sorted(Comparator.comparingInt(it -> it.getStatus().value()))
            .toList();

    assertThat(responses).extracting(it -> it.getStatus().value()).containsExactly(303, 409);
    assertThat(responses.getLast().getResponseBody())
        .has(mainText("Hers", "Toms"))
        .has(elements("[type=checkbox][required][name=revision]"))
        .has(oneElement("[name=revision]"));
    report.answer(lea, "Newer");
    assertThat(report.mark(lea, "work", work, "adjustment", "9")).isEqualTo(409);
  }

  @Test
  void rubricChangeNeedsACurrentPreview() {
    TestMarking report = TestMarking.assign(lea, "WRITTEN");
    report.answer(lea, "One");
    report.rubric(4, "");
    report.mark(lea, "entry", "0.0");
    report.release();
    String stale = report.rubric(6, "");
    report.mark(lea, "entry", "0.0", "adjustment", "1");

    String preview = report.rubric(6, stale);
    assertThat(preview).has(mainText("5 / 10", "7 / 10"));
    assertThat(lea.grade(report.assignment())).isEqualTo(50);
    report.rubric(6, preview);

    assertThat(lea.grade(report.assignment())).isEqualTo(70);
    assertThat(ida.body(lea.page() + "/audit")).has(mainText("from 5 / 10 to 7 / 10"));
  }

  @Test
  void pdfIsALimitedDownloadForItsOwnerAndTheirStaff() {
    TestMarking report = TestMarking.assign(lea, "PDF");
    String largest = "%PDF-" + "x".repeat((5 << 20) - 5 - TestMarking.PDF_END.length());
    assertThat(
            Stream.of("<html>", "", largest + "x", largest, "%PDF-1", "%PDF-1")
                .map(it -> report.upload(lea, it)))
        .containsExactly(400, 400, 413, 204, 204, 204);
    assertThat(report.grade(lea).assessed()).hasSize(2);
    String file = report.markPage(lea) + "/file";
    HttpHeaders headers = ida.get(file).getResponseHeaders();
    assertThat(headers.getContentDisposition().isAttachment()).isTrue();
    assertThat(headers.getFirst("Content-Security-Policy")).contains("sandbox");

    TestTerm max = lea.withNewLearner("Max");
    TestTerm tom = assistant();
    max.moveToSection("A");
    tom.saveForLearner("/assisted-sections", "section", "A");

    for (String path :
        List.of(
            file,
            report.markPage(lea),
            report.path() + "/rubric",
            report.markPage(max) + "/file?version=" + report.work(lea))) {
      assertThat(Stream.of(max, tom).map(it -> it.learner().get(path).getStatus().value()))
          .containsOnly(404);
    }
    assertThat(tom.learner().body(report.path())).has(noLink(report.markPage(lea)));
  }

  @Test
  void timerHidesTheTaskAndARefusalKeepsTheText() {
    TestMarking report =
        TestMarking.assign(lea, "WRITTEN", "assessed", "true", "limitMinutes", "10");
    assertThat(lea.learner().get(report.path()).getStatus().value()).isEqualTo(404);
    lea.start(report.assignment());
    assertThat(report.answer(lea, "In time")).isEqualTo(303);
    assertThat(lea.learner().post(report.path() + "/answer", "text", "Old tab").getResponseBody())
        .has(mainText("newer version", "Old tab"));

    lea.waitMinutes(11);

    assertThat(lea.learner().post(report.path() + "/answer", "text", "Too slow").getResponseBody())
        .has(mainText("ended at", "Too slow"));
    assertThat(report.grade(lea).assessed()).hasSize(1);
  }

  @Test
  void regradePeriodStartsWhenAWithheldMarkAppears() {
    TestMarking review = TestMarking.assign(lea, "REVIEW:" + TestTerm.COFFEE, "withholds", "on");
    lea.submit(lea.learner(), TestTerm.COFFEE, TestTerm.RIGHT);
    assertThat(review.mark(lea, "adjustment", "5", "at", "None.java:1", "comment", "Why"))
        .isEqualTo(400);
    review.mark(lea, "adjustment", "5");
    review.release("regradeDays", "1");
    assertThat(review.grade(lea).waitsForStaff()).isTrue();
    assertThat(review.requestRegrade(lea)).isEqualTo(409);

    lea.waitMinutes(24 * 60 + 30);

    assertThat(lea.grade(review.assignment())).isEqualTo(50);
    assertThat(List.of(review.requestRegrade(lea), review.requestRegrade(lea))).containsOnly(303);
    assertThat(ida.body(lea.page() + "/threads"))
        .has(mainText("Report"))
        .has(textOnce("See line 3"));
    assertThat(
            ida.post(review.markPage(lea), "work", review.work(lea), "adjustment", "5", "next", "")
                .getResponseHeaders()
                .getLocation())
        .asString()
        .contains("/threads/");
    lea.waitMinutes(60);
    assertThat(review.requestRegrade(lea)).isEqualTo(409);
  }

  @Test
  void teamKeepsItsAnswerAndCommentsUntilAllAreErased() {
    TestMarking report = TestMarking.assign(lea, "WRITTEN", "assessed", "true", "teamSize", "2");
    TestTerm max = lea.withNewLearner("Max");
    new TestTeams(lea, report.assignment()).form("Red", lea, max);
    report.answer(lea, "Ours");
    report.mark(lea, "adjustment", "8", "at", "1", "comment", "Unclear");
    report.release();

    erase(lea);
    assertThat(max.learner().body(report.path())).has(mainText("Ours", "8 / 10", "Unclear"));
    erase(max);

    assertThat(
            server
                .context()
                .getBean(JdbcClient.class)
                .sql("select id from answer_document where item = ?")
                .param(UUID.fromString(report.item()))
                .query()
                .listOfRows())
        .isEmpty();
  }

  @Test
  void erasedPdfIsDeletedAfterTheErasureAndOthersStay() {
    TestMarking report = TestMarking.assign(lea, "PDF");
    TestTerm max = lea.withNewLearner("Max");
    report.upload(lea, "%PDF-1.7 by Lea" + TestMarking.PDF_END);
    report.upload(max, "%PDF-1.7 by Max" + TestMarking.PDF_END);
    List<UUID> files =
        List.of(UUID.fromString(report.work(lea)), UUID.fromString(report.work(max)));
    JdbcClient jdbc = server.context().getBean(JdbcClient.class);
    // No foreign key refuses this, so none deletes the parts within the erasure's transaction.
    jdbc.sql("insert into answer_file (document, part, content) values (?, 0, ?)")
        .params(UUID.randomUUID(), new byte[1])
        .update();

    erase(lea);
    AnswerFileSweeper sweeper = server.context().getBean(AnswerFileSweeper.class);
    while (sweeper.step()) {
      // Other tests of this server may have left files too.
    }

    assertThat(
            jdbc.sql("select document from answer_file where document in (:files)")
                .param("files", files)
                .query(UUID.class)
                .list())
        .containsExactly(files.getLast());
  }

  @Test
  void itemSurvivesEditsAndIsCopiedWithoutItsWork() {
    TestMarking report = TestMarking.assign(lea, "WRITTEN");
    report.rubric(4, "");
    report.answer(lea, "Mine");
    String form = lea.page() + "/assignments/" + report.assignment();
    assertThat(
            ida.post(form, "title", "Lab", "due", lea.in(60), "item", "QUIZ:" + TestTerm.QUIZ)
                .getResponseBody())
        .has(mainText("cannot be removed"))
        .has(elements("[name=manualId][value='" + report.item() + "']"));
    ida.post(
        form,
        "title",
        "Lab",
        "due",
        lea.in(60),
        "manualKind",
        "WRITTEN",
        "manualId",
        report.item(),
        "manualTitle",
        "Essay");
    assertThat(ida.body(report.path())).has(mainText("Essay", "Unmarked: 1"));

    String copy =
        String.valueOf(
            ida.post(lea.page() + "/copy", "title", "Next", "firstDay", "2040-01-01")
                .getResponseHeaders()
                .getLocation());

    String item = copy + ida.body(copy).replaceAll("(?s).*(/items/[0-9a-f-]{36}).*", "$1");
    assertThat(ida.body(item)).has(mainText("Essay", "Unmarked: 0"));
    assertThat(ida.body(item + "/rubric")).has(elements("[value=Invariant]"));
    report.mark(lea, "entry", "0.0", "at", "1", "comment", "Why");
    assertThat(
            ida.post(lea.page() + "/deletion", "title", lea.course().course().title())
                .getStatus()
                .value())
        .isEqualTo(303);
  }

  private TestTerm assistant() {
    TestTerm tom = lea.withNewLearner("Tom");
    ida.post(tom.learnerPage() + "/role", "role", "ASSISTANT");
    return tom;
  }

  private void erase(TestTerm who) {
    TestAccounts.signedIn(server, "Ada", AccountRole.ADMINISTRATOR)
        .browser()
        .post(
            "/en/admin/erasure",
            "person",
            who.course().learner().account().id().toString(),
            "reason",
            "Request");
  }

  private String export() throws IOException {
    byte[] zip =
        lea.learner()
            .to("GET", "/api/mine.zip")
            .exchange()
            .expectBody(byte[].class)
            .returnResult()
            .getResponseBody();
    return ProjectZip.unzip(Objects.requireNonNull(zip)).values().stream()
        .map(it -> new String(it, StandardCharsets.UTF_8))
        .collect(Collectors.joining());
  }
}
