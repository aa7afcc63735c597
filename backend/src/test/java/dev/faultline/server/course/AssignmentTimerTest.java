package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Starting a timer, and what a page learns about it.
@Tag("slow")
class AssignmentTimerTest {

  private final ScriptedGrader grader = TestTerm.grader();
  private final TestServer server = SharedServers.scripted(grader);
  private final TestAuthor author = TestAuthor.withLesson(server);
  private final TestTerm term = new TestTerm(server, author.course());

  @Test
  void timerLastsExactlyItsLimitAndItsPageFollowsAnExtension() {
    String exam = exam(COFFEE);
    assertThat(status()).has(noElement("[data-ends]"));

    term.start(exam);
    Instant startedAt = term.record(exam).schedule().startedAt().orElseThrow();
    assertThat(term.record(exam).closesAt()).isEqualTo(startedAt.plusSeconds(1200));
    assertThat(status())
        .has(elements("[data-ends=" + startedAt.plusSeconds(1200).toEpochMilli() + "]"));

    term.waitMinutes(20);
    assertThat(term.learner().submit(COFFEE, RIGHT, "submit").getStatus().value()).isEqualTo(409);

    term.extend(exam, "extraMinutes", "5");
    assertThat(status())
        .has(elements("[data-ends=" + startedAt.plusSeconds(1500).toEpochMilli() + "]"));

    term.waitMinutes(20);
    assertThat(status()).has(noElement("[data-ends]"));
  }

  @Test
  void startIsRefusedWhileAnItemIsUnpublished() {
    String exam = exam(author.published() + "/call");

    assertThat(term.start(exam).getResponseBody())
        .has(mainText("1 of 1 missing", "has not started"))
        .doesNotContain("my-retries");
    assertThat(term.record(exam).schedule().awaitsStart()).isTrue();

    author.publish();
    assertThat(term.start(exam).getStatus().value()).isEqualTo(303);
    assertThat(term.record(exam).schedule().awaitsStart()).isFalse();
  }

  @Test
  void startIsRefusedWhileCodeCannotBeGraded() {
    String exam = exam(COFFEE);

    grader.setOutage(Optional.of("no memory"));
    assertThat(term.start(exam).getResponseBody()).has(mainText("cannot grade it right now"));
    grader.setOutage(Optional.empty());
    grader.removeJailLayer("seccomp");
    assertThat(term.start(exam).getStatus().value()).isEqualTo(403);

    assertThat(term.record(exam).schedule().awaitsStart()).isTrue();
  }

  private String exam(String exercise) {
    return term.assign("EXERCISE:" + exercise, "assessed", "true", "limitMinutes", "20");
  }

  private String status() {
    return term.learner().body("/en/session?account=" + term.course().learner().account().id());
  }
}
