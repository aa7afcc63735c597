package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestTerm.BROKEN;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.TokenClient;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which submissions use an attempt, and which are said to count.
@Tag("slow")
class AttemptCountingTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser learner = term.learner();

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void codeThatDoesNotCompileIsNeverSaidToCount(String assessed) {
    term.assign("EXERCISE:" + COFFEE, "assessed", assessed);

    String broken = term.submit(learner, COFFEE, BROKEN);
    // Practice grades are read from a summary once their submissions have settled.
    term.waitMinutes(15);

    assertThat(learner.body("/en/exercises/" + COFFEE)).has(noText("Your work from"));
    assertThat(learner.body(term.page()))
        .has(mainText("Not submitted, or rejected"))
        .has(noLink(broken));
    assertThat(TokenClient.create(server, learner).verdict(WRONG))
        .contains("This submission counts for");
    assertThat(learner.body(broken)).has(mainText("does not count"));
  }

  @Test
  void ungradedCodeIsNotSaidToCountYet() {
    ScriptedGrader grader = ScriptedGrader.blocking();
    TestTerm slow = TestTerm.create(SharedServers.scripted(grader));
    slow.assign("EXERCISE:" + COFFEE, "assessed", "true");

    slow.learner().submitForId(COFFEE, BROKEN);

    assertThat(slow.learner().body("/en/exercises/" + COFFEE))
        .has(mainText("has not been graded yet"))
        .has(noText("Your work from"));
    grader.releaseAll();
  }

  @Test
  void sameCodeUsesOneAttemptByAnyRoute() {
    String exam = term.assign("EXERCISE:" + COFFEE, "assessed", "true", "maxAttempts", "2");
    String code = "class A {\n}\n";

    term.submit(learner, COFFEE, code);
    String again = term.submit(learner, COFFEE, "class A { \r\n}");
    learner.sendJson(
        "POST",
        "/api/exercises/" + COFFEE + "/submissions",
        "{\"source\": \"class A {\\n}\\n\", \"mode\": \"submit\"}");
    TokenClient.create(server, learner).submit("\uFEFF" + code);

    assertThat(learner.body(again))
        .has(mainText("the same code as your submission from", "used no attempt"));
    assertThat(term.record(exam).items().getFirst().attemptsUsed()).isEqualTo(1);

    term.submit(learner, COFFEE, WRONG);
    term.submit(learner, COFFEE, code);
    assertThat(learner.body("/en/exercises/" + COFFEE)).has(mainText("Attempts used: 2 of 2"));
    assertThat(learner.submit(COFFEE, RIGHT, "submit").getStatus().value()).isEqualTo(409);
  }

  @Test
  void returningToEarlierCodeReplacesTheWithheldSubmissionForFree() {
    String exam =
        term.assign(
            "EXERCISE:" + COFFEE, "assessed", "true", "maxAttempts", "2", "withholds", "on");

    Stream.of(RIGHT, WRONG, RIGHT).forEach(source -> term.submit(learner, COFFEE, source));
    term.waitMinutes(90);

    assertThat(term.grade(exam)).isEqualTo(100);
    assertThat(term.record(exam).items().getFirst().attemptsUsed()).isEqualTo(2);
  }
}
