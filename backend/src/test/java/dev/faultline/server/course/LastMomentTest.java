package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What was on the page when a timer ended counts, or waits for staff if it arrives much later.
@Tag("integration")
class LastMomentTest {
  private final TestServer server = SharedServers.scripted();
  private final OwnQuiz own = OwnQuiz.published(server);
  private final TestTerm term = own.term();
  private final Browser learner = term.learner();

  @ParameterizedTest
  @CsvSource({"1, true, 100", "300, true, ?", "1, false, 0", "90000, true, 0"})
  void tickedOptionCountsWithinTheGrace(int seconds, boolean isInTime, String grade) {
    String exam =
        own.assess("QUIZ:" + own.id("first"), "limitMinutes", "1", "maxAttempts", "1")
            .orElseThrow();
    term.start(exam);
    String version = learner.body(own.url("first")).replaceAll("(?s).*[?]version=(\\w+).*", "$1");
    server.clock().advance(Duration.ofSeconds(60 + seconds));

    for (String answer : List.of("2", "2", "1")) {
      learner.post(
          own.url("first"),
          "answer",
          answer,
          "version",
          version,
          "inTime",
          String.valueOf(isInTime));
    }
    term.waitMinutes(62);

    assertThat(term.record(exam).summary()).isEqualTo(grade);
  }

  @Test
  void practiceAnswerThatWaitedOfflineUsesNoAttempt() {
    own.open("first");
    String options = Html.field(learner.body(own.url("first")), "options");
    String exam = term.assign("QUIZ:" + own.id("first"), "assessed", "true");

    assertThat(
            learner
                .post(own.url("first"), "answer", "1", "options", options, "mistake", "true")
                .getStatus()
                .value())
        .isEqualTo(409);
    assertThat(term.record(exam).hasWork()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, 1, false", "300, 2, true"})
  void lastTextCountsOrWaitsBesideTheOneThatWasInTime(int seconds, int versions, boolean waits) {
    TestMarking report =
        TestMarking.assign(term, "WRITTEN", "assessed", "true", "limitMinutes", "1");
    term.start(report.assignment());
    String page = UUID.randomUUID().toString();
    learner.post(report.path() + "/answer", "text", "Half", "draftKey", page, "autosave", "yes");
    server.clock().advance(Duration.ofSeconds(60 + seconds));

    learner.post(
        report.path() + "/answer",
        "text",
        "Half, and the rest",
        "draftKey",
        page,
        "autosave",
        "yes",
        "inTime",
        "true");

    assertThat(learner.body(report.path())).has(mainText("Half, and the rest"));
    assertThat(report.grade(term).assessed()).hasSize(versions);
    assertThat(report.grade(term).review().isPresent()).isEqualTo(waits);
  }

  @Test
  void missedExamKeepsItsWrittenTaskHidden() {
    TestMarking report =
        TestMarking.assign(term, "WRITTEN", "assessed", "true", "limitMinutes", "10");
    term.waitMinutes(62);

    assertThat(learner.get(report.path()).getStatus().is4xxClientError()).isTrue();

    term.extend(report.assignment(), "due", term.in(30));
    term.start(report.assignment());
    assertThat(learner.body(report.path())).has(mainText("Report"));
  }
}
