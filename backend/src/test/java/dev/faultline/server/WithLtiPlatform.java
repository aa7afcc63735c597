package dev.faultline.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.course.Assignment;
import dev.faultline.course.AssignmentItem;
import dev.faultline.course.AssignmentTable;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.course.CourseTable;
import dev.faultline.course.LatePolicy;
import dev.faultline.course.MemberAssignment;
import dev.faultline.course.grade.GradeOverride;
import dev.faultline.course.grade.GradeOverrideTable;
import dev.faultline.coursework.ItemKind;
import dev.faultline.lti.LtiScoreSender;
import dev.faultline.visitor.AccountRole;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.SmartLifecycle;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.reactive.server.EntityExchangeResult;
import org.springframework.util.MultiValueMap;

/// Tests that share a server. Each has a registered platform, whose course has one assignment.
@Tag("slow")
abstract class WithLtiPlatform {
  static final String TOOL = "https://faultline.example.edu";
  static TestServer server;
  static Browser admin;

  TestLtiPlatform platform;
  Browser teacher;
  UUID course;
  UUID assignment;

  @BeforeAll
  static void startServer(@TempDir Path data) {
    server = TestServer.configured(data, Map.of("faultline.public.url", TOOL));
    admin = TestAccounts.signedIn(server, "Root", AccountRole.ADMINISTRATOR).browser();
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @BeforeEach
  void registerAndCreateCourse() throws IOException {
    // Tests send grades themselves, at times of their choice.
    server.context().getBean("ltiScoreScheduler", SmartLifecycle.class).stop();
    platform = new TestLtiPlatform(TOOL, server.address());
    assertThat(admin.post("/en/admin/lti", platform.registration()).getStatus().value())
        .isEqualTo(303);
    teacher = server.browser();
    course =
        UUID.fromString(
            location(launch(teacher, platform.launch("ida", "Instructor")))
                .replace("/en/courses/", ""));
    assignment = UUID.randomUUID();
    bean(AssignmentTable.class)
        .save(
            new Assignment(
                assignment,
                course,
                "Week 1",
                Instant.now().minusSeconds(60),
                Instant.now().plus(Duration.ofDays(7)),
                new LatePolicy(0, 0, ZoneOffset.UTC),
                1,
                /* withholds= */ true,
                List.of(new AssignmentItem(ItemKind.EXERCISE, "paxos/acceptor", 10)),
                Optional.empty()));
  }

  /// The next platform may get the same port, and so the same issuer.
  @AfterEach
  void stopPlatform() {
    bean(CourseTable.class).delete(course);
    bean(JdbcClient.class).sql("delete from lti_platform").update();
    bean(JdbcClient.class).sql("delete from external_identity").update();
    platform.close();
  }

  Map<String, Object> graded(String learner) {
    return platform.launch(learner, "Learner", assignment.toString());
  }

  Map<String, String> authorized(Browser browser, Map<String, Object> claims) {
    return platform.authorize(
        URI.create(location(post(browser, "/lti/login", platform.login(claims), "document")))
            .getRawQuery());
  }

  /// The refusal, or else the response that ends the launch.
  EntityExchangeResult<String> launch(Browser browser, Map<String, Object> claims) {
    EntityExchangeResult<String> result =
        post(browser, "/lti/launch", authorized(browser, claims), "document");
    return result.getStatus().is3xxRedirection() ? browser.get(location(result)) : result;
  }

  String choice(Browser frame) {
    return Objects.requireNonNull(
        launch(frame, platform.selection("ida", "Instructor")).getResponseBody());
  }

  static int redeem(String choice, String origin) {
    Browser window = server.browser();
    return window
        .send(
            window
                .to("POST", "/lti/new-assignment")
                .header("Origin", origin)
                .contentType(MediaType.APPLICATION_FORM_URLENCODED)
                .bodyValue("ticket=" + button(choice, "Create")))
        .getStatus()
        .value();
  }

  static EntityExchangeResult<String> post(
      Browser browser, String path, Map<String, String> form, String destination) {
    return browser.send(
        browser
            .to("POST", path)
            .header("Sec-Fetch-Dest", destination)
            .contentType(MediaType.APPLICATION_FORM_URLENCODED)
            .bodyValue(MultiValueMap.fromSingleValue(form)));
  }

  static String location(EntityExchangeResult<String> result) {
    return Objects.requireNonNull(
        result.getResponseHeaders().getFirst("Location"), result::getResponseBody);
  }

  static String button(String page, String label) {
    return find(page, "value=\"([^\"]*)\">" + label);
  }

  static String find(String page, String pattern) {
    return Pattern.compile(pattern).matcher(page).results().findFirst().orElseThrow().group(1);
  }

  CourseMember member(String name) {
    return bean(CourseMemberTable.class).of(course).stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  void override(String learner, double percent) {
    bean(GradeOverrideTable.class)
        .set(
            new MemberAssignment(member(learner).id(), assignment),
            Optional.of(new GradeOverride(percent, "Oral exam")));
  }

  void send(Instant now) {
    bean(LtiScoreSender.class).send(course, () -> now, () -> false);
  }

  static <T> T bean(Class<T> type) {
    return server.context().getBean(type);
  }
}
