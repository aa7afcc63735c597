package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.CustomLesson;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A course's custom exercise, as its learners and outsiders see it.
@Tag("integration")
class CustomExercisePagesTest {
  @Test
  void failingRunIsForMembersAndOutlivesItsExercise() throws IOException {
    TestServer server = SharedServers.real();
    CustomLesson lesson = CustomLesson.publishedOn(server);
    Browser learner = lesson.author().course().learner().browser();
    String submission =
        "/en/submissions/"
            + learner.submitForId(lesson.exercise(), lesson.text("counter/Starter.java"));
    learner.body(submission + "/events");
    String verdict = learner.body(submission);
    String run = link(verdict, "runs");
    String replay = link(verdict, "explore");

    assertThat(verdict).has(mainText("Each addition counts once"));
    assertThat(status(learner, "/api/exercises/" + lesson.exercise() + "/project.zip"))
        .isEqualTo(404);
    for (String path : List.of(run, run + "/run.json", replay, lesson.panel())) {
      assertThat(status(learner, path)).as(path).isEqualTo(200);
      assertThat(status(server.browser(), path)).as(path).isEqualTo(404);
    }

    String hash = run.substring(run.lastIndexOf('/') + 1);
    assertThat(learner.post(submission + "/debug", "run", hash).getResponseBody())
        .has(elements("[data-timeline]", "[data-timeline*=onRequest]"))
        .doesNotContain("ExerciseBuilder");

    lesson.change("counter/Spec.java", it -> it.replace("\"client\", 2", "\"client\", 1"));
    assertThat(learner.post(submission + "/debug", "run", hash).getStatus().value()).isEqualTo(409);
    assertThat(learner.body(run)).has(mainText("shown as stored"));
    assertThat(learner.get(replay).getResponseBody()).has(mainText("has changed since this run"));

    lesson.remove();
    assertThat(status(learner, run)).isEqualTo(200);
    assertThat(status(learner, submission)).isEqualTo(200);
    assertThat(learner.get(replay).getResponseBody()).has(mainText("has been removed"));
  }

  @Test
  void lessonShowsTheReferenceAndEachNodeAcceptsOnlyItsOwnRequests() throws IOException {
    CustomLesson lesson = CustomLesson.publishedOn(SharedServers.real());
    Browser learner = lesson.author().course().learner().browser();
    String send = lesson.panel() + "/do?part&at=3&act=ask&";

    TestServer.await(() -> !learner.body(lesson.page()).contains("shot-missing"));

    assertThat(learner.body(lesson.page()))
        .has(elements("[value='3 Read']", "script[src*=stateview.js]"))
        .has(links("stateview.css"))
        .has(noElement("[value='1 Read']"))
        .doesNotContain("ExerciseBuilder", "containsKey");
    assertThat(learner.body(send + "request=3+Read")).has(noText("not possible"));
    assertThat(learner.body(send + "request=1+Read")).has(mainText("not possible"));
  }

  @Test
  void panelNeedsAnOpenAssignmentAndALessonThatShowsTheReference() throws IOException {
    TestServer server = SharedServers.scripted();
    CustomLesson lesson = CustomLesson.publishedOn(server);
    TestTerm term = new TestTerm(server, lesson.author().course());
    term.assign("EXERCISE:" + lesson.exercise(), "assessed", "true", "opens", term.in(10));

    assertThat(term.learner().get(lesson.panel()).getResponseBody())
        .has(mainText("has not opened"));
    assertThat(term.learner().body(lesson.page())).has(mainText("together with its exercise"));

    term.waitMinutes(15);
    assertThat(term.learner().body(lesson.page()))
        .as("although no runner starts")
        .has(mainText("Open the simulation panel"));

    lesson.change("lesson.en.md", it -> it.replaceFirst("(?s):::sandbox.*:::\n", ""));
    assertThat(term.learner().get(lesson.panel()).getResponseBody())
        .has(mainText("does not show runs of its reference"));
  }

  @Test
  void lessonReturnsOnceItsSpecCanBeDescribedInTheJail() throws IOException {
    ScriptedGrader grader = ScriptedGrader.immediate();
    TestServer server = SharedServers.scripted(grader);
    CustomLesson lesson = CustomLesson.publishedOn(server);
    TestTerm term = new TestTerm(server, lesson.author().course());
    String lab = term.assign("EXERCISE:" + lesson.exercise());
    term.submit(term.learner(), lesson.exercise(), TestTerm.RIGHT);

    grader.removeJailLayer("seccomp");
    // Descriptions are cached on disk, so the spec must be new.
    lesson.change("counter/Spec.java", it -> it + "// " + UUID.randomUUID());
    assertThat(status(term.learner(), lesson.page())).isEqualTo(503);

    grader.restoreJail();
    grader.setOutage(Optional.of("no memory"));
    server.clock().advanceMinutes(1);
    assertThat(status(term.learner(), lesson.page())).isEqualTo(503);
    assertThat(term.grade(lab)).isEqualTo(100);

    grader.setOutage(Optional.empty());
    server.clock().advanceMinutes(1);
    assertThat(status(term.learner(), lesson.page())).isEqualTo(200);
  }

  private static int status(Browser browser, String path) {
    return browser.get(path).getStatus().value();
  }

  private static String link(String html, String route) {
    return Pattern.compile("/en/" + route + "/[\\w-]+")
        .matcher(html)
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }
}
