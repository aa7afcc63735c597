package dev.faultline.server.lti;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.textOnce;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.TestLtiPlatform;
import dev.faultline.server.fixture.WithLtiPlatform;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An administrator registers [TestLtiPlatform], by hand or by an invitation.
@Tag("integration")
class LtiRegistrationTest extends WithLtiPlatform {
  @Test
  void registrationIsCheckedUpdatedAndRemoved() {
    for (String url :
        List.of(
            "http://moodle.example.edu",
            "https://a.example;script-src *",
            "https://u@a.example",
            "javascript:1")) {
      String[] fields = platform.registration();
      fields[1] = url;
      assertThat(admin.post("/en/admin/lti", fields).getResponseBody())
          .has(mainText("is not an https URL", TestLtiPlatform.CLIENT));
    }
    admin.post("/en/admin/lti", platform.registration());
    String page = admin.body("/en/admin/lti");
    assertThat(page).has(mainText(TOOL + "/lti/jwks")).has(textOnce(platform.issuer()));

    admin.post(Html.first(page, "form[action$=/deletion]").attr("action"));

    assertThat(
            post(
                    server.browser(),
                    "/lti/login",
                    platform.login(platform.launch("ida", "Instructor")),
                    "document")
                .getResponseBody())
        .has(mainText("No single platform"));
    assertThat(teacher.body("/en/courses/" + course)).has(mainText("Systems <101>"));
  }

  @Test
  void dynamicRegistrationWorksOnce() {
    String url = registrationUrl(platform.issuer());

    assertThat(server.browser().body(url)).has(mainText("is registered"));
    assertThat(location(launch(server.browser(), graded("ann")))).contains(course.toString());
    assertThat(server.browser().get(url).getResponseBody()).has(mainText("has been used"));
    assertThat(platform.requests).containsOnlyOnce("/configuration", "/registrations");
  }

  @Test
  void authorizationServerIsTheAudienceOfTokenRequests() {
    platform.registrar.changes.put("authorization_server", "urn:example:tokens");
    server.browser().body(registrationUrl(platform.issuer()));
    launch(server.browser(), graded("ann"));
    override("ann", 40);
    send(Instant.now());

    assertThat(platform.gradebook.grades).containsEntry("ann", 40.0);
    String edit = find(admin.body("/en/admin/lti"), "(/en/admin/lti\\?edit=[^#]+)");
    assertThat(admin.body(edit)).has(elements("[value='urn:example:tokens']"));
    admin.post(
        "/en/admin/lti",
        Stream.concat(Stream.of(platform.registration()), Stream.of("tokenAudience", " urn:typed "))
            .toArray(String[]::new));
    assertThat(admin.body(edit)).has(elements("[value='urn:typed']"));
  }

  @Test
  void platformCannotChooseAnAudienceForAnotherPlatformsClient() {
    platform.registrar.changes.put("authorization_server", "urn:example:tokens");
    String url = registrationUrl(platform.issuer());
    String[] other = platform.registration();
    other[1] += "/other";
    admin.post("/en/admin/lti", other);

    assertThat(server.browser().get(url).getResponseBody()).has(mainText("another platform has"));
  }

  @Test
  void registrationWithoutADeploymentAsksForIt() {
    platform.faults.put(
        "/registrations",
        TestLtiPlatform.PlatformResponse.json(Map.of("client_id", TestLtiPlatform.CLIENT)));

    server.browser().body(registrationUrl(platform.issuer()));

    assertThat(admin.body("/en/admin/lti")).has(mainText("no deployment ID"));
    assertThat(launch(server.browser(), graded("ann")).getResponseBody())
        .has(mainText("deployment_id 7"));
  }

  @Test
  void dynamicRegistrationRejectsUninvitedOrigins() throws IOException {
    try (TestLtiPlatform other = new TestLtiPlatform(TOOL, server.address())) {
      assertThat(server.browser().get(registrationUrl(other.issuer())).getResponseBody())
          .has(mainText("not a registered origin"));
      for (String key : List.of("registration_endpoint", "issuer")) {
        platform.registrar.changes.clear();
        platform.registrar.changes.put(key, other.issuer());
        assertThat(server.browser().get(registrationUrl(platform.issuer())).getResponseBody())
            .has(mainText("registration failed", other.issuer()));
      }
      assertThat(other.requests).isEmpty();
      assertThat(admin.body("/en/admin/lti")).has(mainText("No platform is registered"));
    }
  }
}
