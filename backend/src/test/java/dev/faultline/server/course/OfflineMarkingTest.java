package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.learning.exercise.project.ProjectZip;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.roster.TestWorkbook;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.MediaType;
import org.springframework.http.client.MultipartBodyBuilder;

/// Work and marks that arrive outside the site, and the tools for marking a whole class.
@Tag("integration")
class OfflineMarkingTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm lea = TestTerm.create(server);
  private final Browser ida = lea.teacher();

  @Test
  void offlineItemWaitsForItsMarkAndIsNeverLate() {
    TestMarking exam = TestMarking.assign(lea, "OFFLINE");
    assertThat(lea.record(exam.assignment()).isNotDue()).isTrue();
    assertThat(ida.body(exam.path())).has(mainText("Unmarked: 1"));
    assertThat(exam.answer(lea, "Mine")).isEqualTo(404);
    lea.waitMinutes(3 * 24 * 60);
    assertThat(lea.record(exam.assignment()).waitsForStaff()).isTrue();

    exam.rubric(4, "");
    exam.mark(lea, "entry", "0.0", "feedback", "Lucid");
    assertThat(lea.learner().body(exam.path())).doesNotContain("Lucid").has(noText("Submitted"));
    exam.release();

    assertThat(lea.grade(exam.assignment())).isEqualTo(40);
    assertThat(lea.learner().body(exam.path())).has(mainText("Lucid"));
    assertThat(exam.requestRegrade(lea)).isEqualTo(303);
    exam.mark(lea, "remove", "yes");
    assertThat(lea.record(exam.assignment()).waitsForStaff()).isTrue();
  }

  @Test
  void missingWorkCanBeMarkedAndIsMissingAgainWithoutItsMark() {
    TestMarking report = TestMarking.assign(lea, "PDF");
    lea.waitMinutes(90);
    assertThat(report.mark(lea)).isEqualTo(400);
    assertThat(report.work(lea)).isEmpty();

    report.mark(lea, "adjustment", "7", "at", "2", "comment", "Why");
    report.release();
    assertThat(lea.grade(report.assignment())).isEqualTo(70);
    assertThat(ida.get(report.markPage(lea) + "/file").getStatus().value()).isEqualTo(404);

    report.mark(lea, "remove", "yes");
    assertThat(lea.record(report.assignment()).summary()).isEqualTo("0");
  }

  @Test
  void staffUploadALargeScanAfterTheDeadlineWithoutAPenalty() {
    TestMarking report = TestMarking.assign(lea, "PDF");
    String member = "?member=" + lea.course().member().id();
    String small = "%PDF-1" + TestMarking.PDF_END;
    assertThat(report.send(lea.learner(), member, small)).isEqualTo(404);
    lea.waitMinutes(90);

    assertThat(report.send(ida, member, "%PDF-" + "x".repeat(6 << 20) + TestMarking.PDF_END))
        .isEqualTo(204);
    assertThat(report.send(ida, member + "&name=scan.pdf", small)).isEqualTo(204);
    report.mark(lea, "adjustment", "7");
    report.release();

    assertThat(lea.grade(report.assignment())).isEqualTo(70);
    assertThat(lea.learner().body(report.markPage(lea) + "/file")).isEqualTo(small);
    assertThat(ida.body(lea.page() + "/audit")).has(mainText("Uploaded “scan.pdf”"));
  }

  @Test
  void spreadsheetListsAllWrongRowsAndThenSetsHeldMarks() {
    TestMarking exam = TestMarking.assign(lea, "OFFLINE", "assessed", "true", "teamSize", "2");
    TestTerm max = lea.withNewLearner("Max");
    TestTerm zoe = lea.withNewLearner("Zoe");
    new TestTeams(lea, exam.assignment()).form("Red", lea, max);

    assertThat(upload(exam, "Lea,7\n")).has(mainText("No row of the file has the titles"));
    assertThat(upload(exam, "Name,Score,Total\nLea,1,2\n")).has(mainText("columns B, C"));
    assertThat(upload(exam, "Name,Points\nLea,7\nMax,8\nZoe,11\nZoe,absent\n<b>Eve,1\n"))
        .has(mainText("problem: 4", "Row 2 gives the same", "Row 4 (Zoe 11)", "Row 5"))
        .has(mainText("Row 6 (<b>Eve 1)"));
    assertThat(upload(exam, "Email,Name,Points\n" + zoe.course().member().email() + ",Lea,1\n"))
        .has(mainText("None of your learners"));
    assertThat(ida.body(exam.path())).has(mainText("Held back: 0"));

    upload(exam, "期末考试\n姓名;成绩（满分 10）;评语\nLea;7,5;\nMax;7.499999;条理清楚\nZoe;;\n");
    assertThat(ida.body(exam.path())).has(mainText("Unmarked: 1 · Held back: 1"));
    exam.release();

    assertThat(List.of(lea.grade(exam.assignment()), max.grade(exam.assignment())))
        .containsOnly(75.0);
    assertThat(lea.learner().body(exam.path())).has(mainText("条理清楚"));
  }

  @Test
  void rowWithMoreCellsThanTitlesIsRefused() {
    TestMarking exam = TestMarking.assign(lea, "OFFLINE");

    assertThat(upload(exam, "Name,Points,Feedback\nLea,7,5,Well argued\n"))
        .has(mainText("Row 2", "more cells than the 3 titles", "quotation marks"));
    assertThat(ida.body(exam.path())).has(mainText("Held back: 0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Points (out of 20)", "Report [0-20]", "成绩（满分２０）", "Score (%)"})
  void columnOnAnotherScaleIsRefused(String title) {
    TestMarking exam = TestMarking.assign(lea, "OFFLINE");

    assertThat(upload(exam, "Name," + title + "\nLea,7\n"))
        .has(mainText(title, "this item is marked out of 10"));
    assertThat(ida.body(exam.path())).has(mainText("Held back: 0"));
  }

  @Test
  void columnWithTheItemsNameIsPreferredToATotal() {
    TestMarking exam = TestMarking.assign(lea, "OFFLINE");

    assertThat(upload(exam, "Name,Labs (10),Talk (10),Total\nLea,9,4,7\n"))
        .has(mainText("columns B, C, D"));
    upload(exam, "Name,Labs (10),Report (10),Total\nLea,9,4,7\n");
    exam.release();

    assertThat(lea.grade(exam.assignment())).isEqualTo(40);
  }

  @Test
  void onlyTheSheetWithTheItemsNameIsRead() throws IOException {
    TestMarking exam = TestMarking.assign(lea, "OFFLINE");
    lea.withNewLearner("Max");
    String bonus = "Name,Score/Lea,3/Max,2";

    assertThat(upload(exam, new TestWorkbook().sheet("Spring", bonus).sheet("Bonus", bonus)))
        .has(mainText("The sheets Spring, Bonus could each have the points"));
    assertThat(
            upload(
                exam,
                new TestWorkbook().sheet("Bonus", bonus).sheet("Report", "Name,Score/Max,11")))
        .has(mainText("Sheet “Report”, row 2"));
    upload(exam, new TestWorkbook().sheet("Bonus", bonus).sheet("Report", "Name,Score/Lea,/Max,8"));

    assertThat(ida.body(exam.path())).has(mainText("Unmarked: 1 · Held back: 1"));
  }

  @Test
  void percentCellsAreRefused() throws IOException {
    TestMarking exam = TestMarking.assign(lea, "OFFLINE");

    assertThat(upload(exam, new TestWorkbook().format("0%").sheet("Marks", "Name,Score/Lea,1")))
        .has(mainText("row 2", "100%", "without the percent format"));
    assertThat(ida.body(exam.path())).has(mainText("Held back: 0"));
  }

  @Test
  void zipKeepsTheVowelSignsOfNames() throws IOException {
    TestMarking report = TestMarking.assign(lea, "WRITTEN");
    report.answer(lea.withNewLearner("नीलिमा जोशी"), "Mine");

    assertThat(zip(report, "").keySet()).singleElement().asString().startsWith("नीलिमा-जोशी-");
  }

  @Test
  void studentNumbersTellNamesakesApartWhoHaveNoAccountYet() {
    TestMarking exam = TestMarking.assign(lea, "OFFLINE");
    upload(lea.page() + "/members", "学号,姓名\n2026001,王伟\n2026002,王伟\n");

    assertThat(upload(exam, "学号,姓名,成绩\n,王伟,1\n2026009,王伟,2\n"))
        .has(mainText("Several learners fit", "None of your learners"));
    upload(exam, "学号,姓名,成绩\n2026001,王伟,6\n2026002,王伟,8\n");
    exam.release();

    assertThat(ida.body(lea.page() + "/gradebook.csv?unfinished=true").lines())
        .anyMatch(it -> it.contains("2026001") && it.contains(",60"))
        .anyMatch(it -> it.contains("2026002") && it.contains(",80"));
  }

  @Test
  void importedPointsKeepTheTicksAndFeedbackOfAMark() {
    TestMarking exam = TestMarking.assign(lea, "OFFLINE");
    exam.rubric(4, "");
    exam.mark(lea, "entry", "0.0", "feedback", "Lucid");

    upload(exam, "Email,Total,Report\n" + lea.course().member().email() + ",1,9\n");
    exam.release();

    assertThat(lea.learner().body(exam.path())).has(mainText("9 / 10", "Invariant", "Lucid"));
  }

  @Test
  void zipHasTheVersionThatCountsForEachLearnerOfTheSection() throws IOException {
    TestMarking report = TestMarking.assign(lea, "WRITTEN");
    TestTerm wei = lea.withNewLearner("../王 伟");
    report.answer(lea, "Old");
    report.answer(lea, "New");
    report.answer(wei, "答案");
    report.mark(lea.withNewLearner("Zoe"), "adjustment", "1");
    wei.moveToSection("A");

    assertThat(zip(report, "").values())
        .extracting(it -> new String(it, StandardCharsets.UTF_8))
        .containsExactlyInAnyOrder("New", "答案");
    assertThat(zip(report, "?section=A").keySet())
        .singleElement()
        .asString()
        .matches("王-伟-[\\w-]+\\.md");
  }

  @Test
  void reusedRubricOnlyFillsInTheForm() {
    TestMarking first = TestMarking.assign(lea, "WRITTEN");
    TestMarking second = TestMarking.assign(lea, "PDF");
    TestMarking foreign = TestMarking.assign(TestTerm.create(server), "PDF");
    first.rubric(4, "");
    String reuse = second.path() + "/rubric?from=";

    assertThat(ida.body(reuse + first.item())).has(elements("[value=Invariant]", "[value=4]"));
    assertThat(ida.body(second.path() + "/rubric"))
        .has(links(reuse + first.item()))
        .has(noText("Invariant"));
    assertThat(ida.get(reuse + foreign.item()).getStatus().value()).isEqualTo(404);
  }

  private String upload(TestMarking item, String csv) {
    return upload(item.path() + "/import", csv);
  }

  private String upload(TestMarking item, TestWorkbook workbook) throws IOException {
    return upload(item.path() + "/import", workbook.bytes());
  }

  private String upload(String path, String csv) {
    return upload(path, csv.getBytes(StandardCharsets.UTF_8));
  }

  private String upload(String path, byte[] file) {
    MultipartBodyBuilder form = new MultipartBodyBuilder();
    form.part("file", file).filename("marks.csv");
    return Objects.toString(
        ida.send(
                ida.to("POST", path)
                    .header("X-XSRF-TOKEN", ida.csrf())
                    .accept(MediaType.TEXT_HTML)
                    .bodyValue(form.build()))
            .getResponseBody(),
        "");
  }

  private Map<String, byte[]> zip(TestMarking item, String query) throws IOException {
    byte[] zip =
        ida.to("GET", item.path() + "/work.zip" + query)
            .exchange()
            .expectBody(byte[].class)
            .returnResult()
            .getResponseBody();
    return ProjectZip.unzip(Objects.requireNonNull(zip));
  }
}
