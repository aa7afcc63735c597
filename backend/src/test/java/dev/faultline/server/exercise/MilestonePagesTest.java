package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noLink;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Language;
import dev.faultline.infrastructure.visitor.UserDataExportZip;
import dev.faultline.infrastructure.visitor.UserRecords;
import dev.faultline.learning.coursework.SolutionRevealTable;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.CustomLesson;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestProject;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.WithServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Solutions of several files, and the code that a milestone starts with.
@Tag("integration")
class MilestonePagesTest extends WithServer {
  private static final String TWO_FILES =
      "#file MyCounter.java\nclass MyCounter {}\n#file Log.java\nclass Log {}";

  private final TestProject project;
  private final TestTerm term;
  private final Browser learner;
  private final String second;

  MilestonePagesTest() throws IOException {
    project = TestProject.publishedOn(server);
    term = new TestTerm(server, project.course());
    learner = term.learner();
    second = "/en/exercises/" + project.second();
  }

  @Test
  void newerOfDraftAndSubmissionCarriesForwardWithoutBeingSaved() {
    save(project.first(), "class Old {}");
    term.waitMinutes(1);
    term.submit(learner, project.first(), TWO_FILES);
    assertThat(learner.body(second + "/files"))
        .has(mainText("submission of “Counter”"))
        .has(elements("[name=names][value='Log.java']"))
        .has(noLink("#file"));

    term.waitMinutes(1);
    save(project.first(), "class Newer {}");
    assertThat(learner.body(second + "/files")).has(mainText("draft of “Counter”", "class Newer"));
  }

  @Test
  void longFileOpensWholeInThePlainEditor() {
    String source = "\nclass MyCounter {}\n" + "// <b> | ${a}\n".repeat(10_000);
    save(project.second(), source);

    assertThat(Html.first(learner.body(second + "/files"), "textarea").wholeText())
        .endsWith(source);
  }

  @Test
  void referenceIsRecordedAndTheReplacedFilesAreExported() {
    learner.post(
        second + "/submissions",
        "mode",
        "run",
        "names",
        "MyCounter.java",
        "texts",
        "int a, b;",
        "names",
        "Log.java",
        "texts",
        "class Log {}",
        "names",
        "",
        "texts",
        "");
    term.waitMinutes(1);

    learner.post(second + "/starting-code", "from", "reference");

    assertThat(learner.body(second + "/files")).has(mainText("first reference"));
    UUID account = project.course().learner().account().id();
    assertThat(server.context().getBean(SolutionRevealTable.class).of(account))
        .extracting(SolutionRevealTable.Entry::exercise)
        .containsExactly(project.first());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (UserDataExportZip zip = new UserDataExportZip(out, Language.EN)) {
      server.context().getBean("draftRecords", UserRecords.class).export(account, zip);
    }
    assertThat(out.toString(StandardCharsets.ISO_8859_1))
        .contains("/second/Adder.java", "Z/Log.java");
  }

  @Test
  void assessmentOfAnEarlierMilestoneClosesLaterReferences() {
    String passed = term.submit(learner, project.second(), TWO_FILES);
    assertThat(learner.body(passed + "/comparison"))
        .has(mainText("Log.java", "Adder.java", "second reference"))
        .has(noLink("#file"));

    term.assign("EXERCISE:" + project.first(), "assessed", "true");

    assertReferencesAreClosed(passed, 403);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void checkClosesTheOtherMilestoneUntilItEnds(boolean isOfFirst) {
    String checked = isOfFirst ? project.first() : project.second();
    String other = term.submit(learner, isOfFirst ? project.second() : project.first(), TWO_FILES);
    String unrelated = term.submit(learner, TestTerm.COFFEE, TestTerm.RIGHT);
    String id = term.assign("EXERCISE:" + checked, "item", "CHECK:" + checked, "assessed", "true");
    term.submit(learner, checked, TWO_FILES);

    learner.post(term.page() + "/assignments/" + id + "/checks/" + checked);

    assertThat(
            List.of(
                learner.post(other + "/debug"),
                learner.get(other + "/check/1"),
                learner.get(unrelated + "/check/1")))
        .map(it -> it.getStatus().value())
        .containsExactly(403, 403, 200);
    term.waitMinutes(70);
    assertThat(learner.get(other + "/check/1").getStatus().value()).isEqualTo(200);
  }

  @Test
  void privateSolutionOfAnEarlierMilestoneClosesLaterReferences() {
    new CustomLesson(new TestAuthor(server, project.course()))
        .change("counter/exercise.yaml", text -> text + "solutions: false\n");

    assertReferencesAreClosed(term.submit(learner, project.second(), TWO_FILES), 404);
  }

  @Test
  void limitsApplyToTheFilesAndNotToTheirHeaders() {
    String full =
        IntStream.range(0, 50)
            .mapToObj(i -> "#file F" + i + ".java\n" + "{".repeat(256 * 1024 / 50))
            .collect(Collectors.joining("\n"));

    assertThat(save(project.first(), full)).isEqualTo(200);
    assertThat(learner.submit(project.first(), full, "run").getStatus().value()).isEqualTo(303);
    assertThat(save(project.first(), full + "{".repeat(50))).isEqualTo(413);
    assertThat(save(project.first(), full + "\n#file More.java\n")).isEqualTo(400);
    assertThat(save(project.first(), TWO_FILES + "\n#file Log.java\n")).isEqualTo(400);
    assertThat(learner.submit(project.first(), "#file ../A.java\n", "run").getResponseBody())
        .has(mainText("“../A.java” is invalid"));
  }

  private void assertReferencesAreClosed(String passed, int loadStatus) {
    assertThat(learner.body(passed)).has(noLink("/comparison"));
    assertThat(learner.get(passed + "/comparison").getStatus().value()).isEqualTo(403);
    assertThat(learner.body(second + "/starting-code")).contains("\"allowsReference\":false");
    assertThat(learner.post(second + "/starting-code", "from", "reference").getStatus().value())
        .isEqualTo(loadStatus);
  }

  private int save(String exercise, String source) {
    return learner.saveDraft(exercise, source).getStatus().value();
  }
}
