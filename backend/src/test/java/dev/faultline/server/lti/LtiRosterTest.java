package dev.faultline.server.lti;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.WithLtiPlatform;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a roster import does with people who have left the platform's course, or never launched.
@Tag("integration")
class LtiRosterTest extends WithLtiPlatform {

  @Test
  void teammatesShareTheExerciseButNotTheCheck() {

    TestTerm ann = launched("ann");
    String id = ann.passLateWith(launched("bob"));
    ann.learner().post(ann.checkPage(id));
    ann.learner().post(ann.checkPage(id) + "/answers", ann.checkAnswers(id, 3));

    server.clock().reset(); // A launch is validated against the real time.
    assertThat(location(launch(teacher, platform.launch("ida", "Instructor", id)))).endsWith(id);
    platform.time = server.clock();
    ann.waitMinutes(27 * 60);

    send(server.clock().instant());
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 60.0, "bob", 60.0));

    ann.waitMinutes(24 * 60);
    send(server.clock().instant());
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 78.0, "bob", 60.0));
  }

  @Test
  void missingLearnersStayUntilAnInstructorDecides() {
    Stream.of("ann", "bob", "cai", "dee").forEach(name -> launch(server.browser(), graded(name)));
    platform.roster.add(learner("ann"));

    assertThat(teacher.post(platformTab()).getResponseBody()).has(mainText("roster (3)"));
    assertThat(member("bob").isActive()).isTrue();

    launch(server.browser(), graded("dee"));
    teacher.post(
        platformTab() + "/unlisted",
        "decision",
        "remove",
        "member",
        id("ann"),
        "member",
        id("bob"),
        "member",
        id("dee"));
    assertThat(Stream.of("ann", "bob", "cai", "dee").filter(it -> !member(it).isActive()))
        .containsExactly("bob");
    assertThat(teacher.body(platformTab()))
        .has(mainText("roster (1)"))
        .has(elements("[name=member][value='" + id("cai") + "']"));

    teacher.post(platformTab() + "/unlisted", "decision", "keep", "member", id("cai"));
    assertThat(member("cai").isActive()).isTrue();
    assertThat(teacher.body(platformTab())).has(noText("No longer on"));
    assertThat(teacher.body("/en/courses/" + course + "/audit"))
        .has(mainText("Kept in the course", "Removed from the course"));
  }

  @Test
  void learnerWhoIsListedAgainLosesTheMark() {
    launch(server.browser(), graded("ann"));
    platform.roster.add(learner("bob"));
    assertThat(teacher.post(platformTab()).getResponseBody()).has(mainText("roster (1)"));

    platform.roster.add(learner("ann"));

    assertThat(teacher.post(platformTab()).getResponseBody()).has(noText("No longer on"));
  }

  @Test
  void nonEditingTeacherNeverHasZeros() {
    String page = "/en/courses/" + course;
    platform.roster.add(learner("tom"));

    teacher.post(platformTab());
    assertThat(teacher.body(page + "/gradebook"))
        .has(elementWithText("*", "tom"))
        .has(mainText("Has not joined yet"))
        .doesNotHave(elementWithText("*", "0"));
    assertThat(teacher.body(page)).has(mainText("Submitted: 0 of 0"));

    launch(server.browser(), from("moodle", platform.launch("tom", "Instructor")));
    teacher.post(platformTab());
    assertThat(teacher.body(page + "/gradebook")).doesNotHave(elementWithText("*", "tom"));
  }

  private static Map<String, Object> learner(String name) {
    return Map.of("user_id", name, "name", name, "roles", List.of("Learner"));
  }

  private String id(String name) {
    return member(name).id().toString();
  }
}
