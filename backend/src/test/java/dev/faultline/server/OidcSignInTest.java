package dev.faultline.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.visitor.AccountRole;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.token.DefaultOAuth2TokenCallback;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Signing in at mock-oauth2-server, a provider that we did not write, on loopback.
@Tag("slow")
class OidcSignInTest {

  private static final String SITE = "https://faultline.example.edu";
  private static final MockOAuth2Server PROVIDER = new MockOAuth2Server();

  private static TestServer server;

  @BeforeAll
  static void start(@TempDir Path data) {
    PROVIDER.start(InetAddress.getLoopbackAddress(), 0);
    server =
        TestServer.configured(
            data,
            Map.of(
                "faultline.public.url",
                SITE,
                "faultline.oidc.issuer",
                PROVIDER.issuerUrl("campus").toString(),
                "faultline.oidc.client.id",
                "faultline",
                "faultline.oidc.client.secret",
                "secret",
                "faultline.oidc.name",
                "Campus ID"));
  }

  @AfterAll
  static void stop() {
    server.close();
    PROVIDER.shutdown();
  }

  @Test
  void firstSignInCreatesAnAccountThatTheSubjectFindsAgain() {
    Browser first = server.browser();
    Browser second = server.browser();
    assertThat(first.body("/en/sign-in")).contains("Campus ID");

    assertThat(signIn(first, "u1", Map.of("email", "Uma@example.edu", "name", "Uma")))
        .isEqualTo(303);
    assertThat(signIn(second, "u1", Map.of("email", "renamed@example.edu"))).isEqualTo(303);

    assertThat(second.body("/en/account")).contains("uma@example.edu", "Uma");
  }

  @Test
  void anExistingAccountIsConnectedOnlyWhileItIsSignedIn() {
    TestAccounts.TestUser admin = TestAccounts.signedIn(server, "Root", AccountRole.ADMINISTRATOR);
    Map<String, Object> claims = Map.of("email", admin.account().email());

    assertThat(signIn(server.browser(), "u2", claims)).isEqualTo(409);
    assertThat(signIn(admin.browser(), "u2", claims)).isEqualTo(303);
    assertThat(signIn(server.browser(), "u2", claims)).isEqualTo(303);
  }

  @Test
  void unverifiedAddressesAndForeignTokensAreRefused() {
    assertThat(
            signIn(
                server.browser(), "u3", Map.of("email", "u3@example.edu", "email_verified", false)))
        .isEqualTo(403);
    assertThat(
            signIn(
                server.browser(), "u4", Map.of("email", "u4@example.edu", "aud", "another-client")))
        .isEqualTo(502);
    assertThat(
            signIn(server.browser(), "u5", Map.of("email", "u5@example.edu", "nonce", "replayed")))
        .isEqualTo(502);
  }

  @Test
  void callbackOfAnotherBrowserSignsNobodyIn() {
    String callback = callback(server.browser());
    Browser victim = server.browser();
    victim.get("/en/sign-in/oidc");

    assertThat(victim.get(callback).getStatus().value()).isEqualTo(400);
    assertThat(victim.cookie("session")).isEmpty();
  }

  private static int signIn(Browser browser, String subject, Map<String, Object> claims) {
    PROVIDER.enqueueCallback(
        new DefaultOAuth2TokenCallback("campus", subject, "JWT", null, claims, 60));
    return browser.get(callback(browser)).getStatus().value();
  }

  private static String callback(Browser browser) {
    String authorization = location(browser.get("/en/sign-in/oidc"));
    return location(server.browser().get(authorization)).substring(SITE.length());
  }

  private static String location(EntityExchangeResult<String> response) {
    return Objects.requireNonNull(response.getResponseHeaders().getLocation()).toString();
  }
}
