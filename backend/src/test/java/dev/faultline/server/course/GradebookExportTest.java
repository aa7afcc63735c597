package dev.faultline.server.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestTerm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which grades an export has.
@Tag("slow")
class GradebookExportTest {

  private final TestTerm term = TestTerm.create(SharedServers.scripted(TestTerm.grader()));

  @ParameterizedTest
  @ValueSource(strings = {"moodle", "canvas", "blackboard"})
  void assignmentIsExportedOnceItHasClosed(String format) {
    term.assign("EXERCISE:" + TestTerm.COFFEE);
    term.submit(term.learner(), TestTerm.COFFEE, TestTerm.RIGHT);

    String email = term.course().member().email();

    assertThat(export(format)).doesNotContain("Lab 1", email);
    assertThat(export(format + "&unfinished=true")).contains("Lab 1", email);
    assertThat(term.teacher().body(term.page() + "/gradebook"))
        .containsPattern("left out of these files: .*Lab 1");

    term.waitMinutes(120);

    assertThat(export(format)).contains("Lab 1", email);
  }

  @Test
  void assignmentIsExportedOnceItsMarksAreReleased() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    report.answer(term, "Because.");
    report.mark(term, "adjustment", "9");
    term.waitMinutes(120);

    assertThat(export("moodle")).doesNotContain("Lab 1");

    report.release();

    assertThat(export("moodle")).contains("Lab 1", "Lea,90.00");
  }

  private String export(String format) {
    return term.teacher().body(term.page() + "/gradebook.csv?format=" + format);
  }
}
