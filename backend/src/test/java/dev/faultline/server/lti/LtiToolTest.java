package dev.faultline.server.lti;

import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.TestLtiPlatform.CORE;
import static dev.faultline.server.fixture.TestLtiPlatform.ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dev.faultline.account.AccountTable;
import dev.faultline.infrastructure.visitor.Account;
import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.learning.coursework.ItemKind;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestCase;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestLtiPlatform;
import dev.faultline.server.fixture.WithLtiPlatform;
import dev.faultline.teaching.course.Assignment;
import dev.faultline.teaching.course.AssignmentItem;
import dev.faultline.teaching.course.AssignmentOptions;
import dev.faultline.teaching.course.AssignmentTable;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.LatePolicy;
import java.io.IOException;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.reactive.server.EntityExchangeResult;
import tools.jackson.databind.JsonNode;

/// The tool against [TestLtiPlatform].
@Tag("integration")
class LtiToolTest extends WithLtiPlatform {
  @Test
  void launchOpensTheAssignmentWithTheRoleOfItsClaim() {
    Browser ann = server.browser();
    assertThat(location(launch(ann, graded("ann"))))
        .isEqualTo("/en/courses/" + course + "#assignment-" + assignment);
    assertThat(ann.get("/en/courses/" + course + "/lti").getStatus().value()).isEqualTo(404);
    Browser earlier = server.browser().with("session", ann.cookie("session"));

    Map<String, Object> promoted = platform.launch("ann", "Instructor", assignment.toString());
    assertThat(location(launch(ann, promoted))).endsWith("/assignments/" + assignment);
    assertThat(earlier.get("/en/account").getStatus().value()).isEqualTo(303);

    Map<String, Object> demoted =
        platform.launch("ann", "Learner", TestCourse.create(server).assignment().id().toString());
    demoted.put(
        CORE + "roles",
        List.of(
            ROLE + "Learner",
            "http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor",
            "http://purl.imsglobal.org/vocab/lis/v2/system/person#Administrator"));
    assertThat(location(launch(ann, demoted))).isEqualTo("/en/courses/" + course);
    assertThat(member("ann").isInstructor()).isFalse();
    assertThat(
            bean(AccountTable.class)
                .find(member("ida").account().orElseThrow())
                .orElseThrow()
                .role())
        .isEqualTo(AccountRole.LEARNER);
  }

  @Test
  void withheldCaseIsSentOnlyAfterItsDeadline() {
    platform.time = server.clock();
    TestCase study = TestCase.of(server, TestCase.FIRST);
    Instant due = Instant.now().plus(Duration.ofHours(1));
    bean(AssignmentTable.class)
        .save(
            new Assignment(
                assignment,
                course,
                "Week 1",
                Instant.now().minusSeconds(60),
                due,
                new LatePolicy(0, 0, ZoneOffset.UTC),
                AssignmentOptions.of(1, /* withholds= */ true),
                List.of(new AssignmentItem(ItemKind.CASE, TestCase.FIRST, 5)),
                Optional.empty()));
    Browser ann = server.browser();
    launch(ann, graded("ann"));

    study.submit(ann, study.right());
    send(Instant.now());
    assertThat(platform.gradebook.grades).isEmpty();

    server.clock().advanceMinutes(90);
    send(server.clock().instant());
    assertThat(platform.gradebook.grades).isEqualTo(Map.of("ann", 100.0));
  }

  @Test
  void emailClaimNeverMatchesExistingAccount() {
    Account victim = TestAccounts.signedIn(server, "Vic", AccountRole.ADMINISTRATOR).account();
    Map<String, Object> claims = graded("eve");
    claims.put("email", victim.email());

    launch(server.browser(), claims);

    assertThat(member("eve").account().orElseThrow()).isNotEqualTo(victim.id());
  }

  @Test
  void addressReservesNoAccountAndAForumHelperStaysALearner() {
    Browser eve = server.browser();
    Map<String, Object> claims = graded("eve");
    claims.put("email", "professor@example.edu");
    claims.put(
        CORE + "roles",
        List.of(
            ROLE + "Learner",
            "http://purl.imsglobal.org/vocab/lis/v2/membership/Instructor#TeachingAssistant"));

    launch(eve, claims);

    assertThat(bean(AccountTable.class).withEmail("professor@example.edu")).isEmpty();
    assertThat(eve.body("/en/account")).has(mainText("@lti.invalid"));
    assertThat(member("eve").isInstructor()).isFalse();
    assertThat(eve.body("/api/mine.zip")).contains("platform.csv");
  }

  @Test
  void launchWithAWrongClaimIsRefused() {
    long now = Instant.now().getEpochSecond();
    List<Map<String, Object>> changes =
        List.of(
            Map.of("iss", "https://other.example.edu"),
            Map.of("aud", "other"),
            Map.of("aud", List.of(TestLtiPlatform.CLIENT, "other")),
            Map.of("azp", "other"),
            Map.of("exp", now - 120),
            Map.of("iat", now + 300),
            Map.of("iat", now - 700),
            Map.of("nonce", "guessed"),
            Map.of(CORE + "deployment_id", "8"),
            Map.of(CORE + "version", "1.1"),
            Map.of(CORE + "message_type", "LtiStartProctoring"),
            Map.of(CORE + "resource_link", List.of()),
            Map.of(CORE + "context", Map.of("id", Map.of())));
    for (Map<String, Object> change : changes) {
      Map<String, Object> claims = graded("eve");
      claims.putAll(change);
      assertThat(launch(server.browser(), claims).getResponseBody())
          .as("%s", change)
          .has(mainText("launch is not valid"));
    }
    assertThat(launch(server.browser(), platform.launch("eve", "Mentor")).getStatus().value())
        .isEqualTo(403);
    assertThat(launch(server.browser(), platform.selection("eve", "Learner")).getStatus().value())
        .isEqualTo(403);
    Map<String, Object> early = graded("eve");
    early.put(CORE + "deployment_id", "1");
    assertThat(launch(server.browser(), early).getResponseBody())
        .has(mainText("has not been set up"));
    assertThat(bean(CourseMemberTable.class).of(course)).hasSize(1);
  }

  @Test
  void forgedStolenAndReplayedLaunchesAreRefused() throws ParseException {
    Browser ann = server.browser();
    Browser eve = server.browser();
    Map<String, String> form = authorized(ann, graded("ann"));
    String state = Objects.requireNonNull(form.get("state"));
    JWTClaimsSet claims = SignedJWT.parse(form.get("id_token")).getJWTClaimsSet();
    for (String forged :
        List.of(
            TestLtiPlatform.sign(claims.toJSONObject(), TestLtiPlatform.newKey()),
            new PlainJWT(claims).serialize(),
            "")) {
      assertThat(
              post(ann, "/lti/launch", Map.of("state", state, "id_token", forged), "document")
                  .getResponseBody())
          .has(mainText("launch is not valid"));
    }
    assertThat(post(eve, "/lti/launch", form, "document").getResponseBody())
        .has(mainText("did not send the cookie"));
    authorized(eve, graded("eve"));
    assertThat(post(eve, "/lti/launch", form, "document").getResponseBody()).has(mainText("nonce"));

    String next = location(post(ann, "/lti/launch", form, "document"));

    assertThat(eve.get(next).getStatus().value()).isEqualTo(400);
    assertThat(ann.get(next).getStatus().value()).isEqualTo(303);
    assertThat(ann.get(next).getStatus().value()).isEqualTo(400);
    assertThat(post(ann, "/lti/launch", form, "document").getResponseBody())
        .has(mainText("has been used"));
    assertThat(eve.cookie("session")).isEmpty();
  }

  @Test
  void onlyThePlatformMayFrameAndOnlyLtiPages() {
    // The second browser stands for one that drops the cookie in a frame.
    EntityExchangeResult<String> framed =
        framed(
            server.browser(),
            post(server.browser(), "/lti/login", platform.login(graded("ann")), "iframe"));

    assertThat(framed.getResponseBody()).has(mainText("Open in a new window"));
    assertThat(framed.getResponseHeaders().getFirst("Content-Security-Policy"))
        .endsWith("frame-ancestors " + platform.issuer());
    assertThat(framed.getResponseHeaders().containsHeader("X-Frame-Options")).isFalse();
    for (String path :
        List.of("/en/courses/" + course + "/lti", "/lti/login?iss=https://other.example.edu")) {
      assertThat(teacher.get(path).getResponseHeaders().getFirst("Content-Security-Policy"))
          .contains("frame-ancestors 'none'", "form-action 'self';");
    }
  }

  @Test
  void deepLinkingReturnsAGradedLinkAndLeadsToANewAssignment() {
    Browser frame = server.browser();
    String page = choice(frame);
    JsonNode item = platform.selected(button(page, "Week 1"));
    assertThat(item.at("/custom/assignment").asString()).isEqualTo(assignment.toString());
    assertThat(item.at("/lineItem/scoreMaximum").asInt()).isEqualTo(100);
    assertThat(platform.selected(button(page, "The whole course")).has("lineItem")).isFalse();
    assertThat(frame.cookie("session")).isEmpty();

    assertThat(redeem(choice(frame), platform.issuer())).isEqualTo(400);
    assertThat(redeem(page, TOOL)).isEqualTo(303);
    assertThat(redeem(page, TOOL)).isEqualTo(400);

    Map<String, Object> elsewhere = platform.selection("ida", "Instructor");
    elsewhere.put(
        TestLtiPlatform.DEEP + "deep_linking_settings",
        Map.of("deep_link_return_url", TOOL, "accept_types", List.of("ltiResourceLink")));
    assertThat(launch(frame, elsewhere).getResponseBody()).has(mainText("deep_link_return_url"));
  }

  @Test
  void requestsAreLimitedToPlatformOriginsAndBounded() throws IOException {
    String page = "/en/courses/" + course + "/lti";
    try (TestLtiPlatform other = new TestLtiPlatform(TOOL, server.address())) {
      Map<String, Object> claims = graded("ann");
      claims.put(TestLtiPlatform.GRADES, other.lineItem());
      launch(server.browser(), claims);
      override("ann", 40);
      send(Instant.now());
      assertThat(teacher.body(page)).has(mainText("not a registered origin"));

      Map.of(
              "HTTP 302",
                  new TestLtiPlatform.PlatformResponse(302, Map.of("Location", other.issuer()), ""),
              "not a registered origin",
                  new TestLtiPlatform.PlatformResponse(
                      200,
                      Map.of("Link", "<" + other.issuer() + ">; rel=next"),
                      "{\"members\":[]}"),
              "not JSON", new TestLtiPlatform.PlatformResponse(200, Map.of(), "<html>"),
              "IOException",
                  new TestLtiPlatform.PlatformResponse(200, Map.of(), " ".repeat(5 << 20)))
          .forEach((problem, response) -> {
            platform.faults.put("/members", response);
            assertThat(
                    find(
                        Objects.requireNonNull(teacher.post(page).getResponseBody()),
                        "role=\"alert\">([^<]*)"))
                .contains(problem);
          });
      assertThat(other.requests).isEmpty();
    }
  }

  @Test
  void framedLaunchUsesItsHintBeforeTheLearnerClicks() {
    Browser frame = server.browser();
    String page = launchInFrame(frame, graded("ann"));

    assertThat(frame.cookie("session")).isEmpty();
    assertThat(redeem(launchInFrame(frame, graded("ann")), platform.issuer())).isEqualTo(400);
    assertThat(redeem(page, TOOL)).isEqualTo(303);
    assertThat(redeem(page, TOOL)).isEqualTo(400);
  }

  @Test
  void canvasLinkHasThePointsOfTheCanvasCsv() {
    launch(server.browser(), graded("ann"));
    String page =
        Objects.requireNonNull(
            launch(server.browser(), from("canvas", platform.selection("ida", "Instructor")))
                .getResponseBody());

    assertThat(
            teacher.body("/en/courses/" + course + "/gradebook.csv?unfinished=true&format=canvas"))
        .contains(
            ",,,,,"
                + platform.selected(button(page, "Week 1")).at("/lineItem/scoreMaximum")
                + "\r\n");
  }
}
