package dev.faultline.server.lti;

import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.textOnce;
import static dev.faultline.server.fixture.TestLtiPlatform.ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.WithLtiPlatform;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.CourseTable;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A platform's administrators and designers, who neither teach nor take a course.
@Tag("integration")
class LtiBystandersTest extends WithLtiPlatform {
  private static final String ADMINISTRATOR =
      "http://purl.imsglobal.org/vocab/lis/v2/institution/person#Administrator";

  @ParameterizedTest
  @ValueSource(strings = {ADMINISTRATOR, ROLE + "ContentDeveloper"})
  void administratorOrDesignerSetsUpTheCourseForItsTeacher(String role) {
    bean(CourseTable.class).delete(course);
    Browser ada = server.browser();
    assertThat(launchInFrame(ada, as(List.of(role), platform.selection("ada", ""))))
        .has(mainText("Create an assignment"));
    course =
        UUID.fromString(
            location(launch(ada, as(List.of(role), platform.launch("ada", ""))))
                .replace("/en/courses/", ""));
    platform.roster.add(Map.of("user_id", "ann", "roles", List.of(ROLE + "Learner")));
    assertThat(ada.post(platformTab()).getResponseBody()).has(mainText("Added here: 1."));

    launch(teacher, platform.launch("ida", "Instructor"));
    launch(server.browser(), platform.launch("joe", "Instructor"));

    assertThat(Stream.of("ida", "joe").map(it -> member(it).role().name()))
        .containsExactly("OWNER", "INSTRUCTOR");
    assertThat(ada.get("/en/courses/" + course + "/gradebook").getStatus().value()).isEqualTo(404);
    assertThat(teacher.body("/en/courses/" + course + "/audit")).has(textOnce("Became the owner"));
  }

  @ParameterizedTest
  @ValueSource(strings = {ADMINISTRATOR, ROLE + "ContentDeveloper"})
  void administratorOrDesignerOnlyTriesATeachersCourse(String role) {
    Browser ada = server.browser();
    platform.roster.add(Map.of("user_id", "ada", "roles", List.of(role)));

    for (int launches = 0; launches < 2; launches++) {
      assertThat(location(launch(ada, as(List.of(role), platform.launch("ada", "")))))
          .isEqualTo("/en/courses/" + course);
      teacher.post(platformTab());

      assertThat(ada.get("/en/courses/" + course + "/gradebook").getStatus().value())
          .isEqualTo(404);
      assertThat(bean(CourseMemberTable.class).learners(course)).isEmpty();
    }
  }

  @Test
  void learnerWhoIsAlsoAnAdministratorNeverBecomesStaff() {
    launch(server.browser(), from("canvas", graded("ann")));
    platform.roster.add(Map.of("user_id", "ann", "roles", List.of(ADMINISTRATOR)));

    teacher.post(platformTab());
    assertThat(
            launch(server.browser(), as(List.of(ADMINISTRATOR), graded("ann"))).getResponseBody())
        .has(mainText("only as an administrator"));

    assertThat(member("ann").isStaff()).isFalse();
  }
}
