package dev.faultline.server.account;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.account.AccountTable;
import dev.faultline.account.ExternalIdentityTable;
import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.WithLtiPlatform;
import dev.faultline.teaching.course.Course;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Signing in at mock-oauth2-server, a provider that we did not write, on loopback.
@Tag("integration")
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
  void repeatedSignInFindsAccountBySubject() {
    Browser first = server.browser();
    Browser second = server.browser();
    assertThat(first.body("/en/sign-in")).has(mainText("Campus ID"));

    assertThat(
            signIn(
                first,
                "u1",
                Map.of("email", "Uma@example.edu", "email_verified", true, "name", "Uma")))
        .isEqualTo(303);
    assertThat(signIn(second, "u1", Map.of("email", "renamed@example.edu"))).isEqualTo(303);

    assertThat(second.body("/en/account"))
        .has(mainText("uma@example.edu"))
        .has(elementWithText(".account-link", "Uma"));
  }

  @Test
  void anExistingAccountIsConnectedOnlyWhileItIsSignedIn() {
    TestAccounts.TestUser admin = TestAccounts.signedIn(server, "Root", AccountRole.ADMINISTRATOR);
    Map<String, Object> claims = Map.of("email", admin.account().email(), "email_verified", true);

    assertThat(signIn(admin.browser(), "u2", Map.of("email", admin.account().email())))
        .isEqualTo(409);
    assertThat(signIn(server.browser(), "u2", claims)).isEqualTo(409);
    assertThat(signIn(admin.browser(), "u2", claims)).isEqualTo(303);
    assertThat(signIn(server.browser(), "u2", claims)).isEqualTo(303);
  }

  @Test
  void missingAddressesAndForeignTokensAreRefused() {
    assertThat(signIn(server.browser(), "u3", Map.of("email", "", "email_verified", false)))
        .isEqualTo(403);
    assertThat(
            signIn(
                server.browser(), "u4", Map.of("email", "u4@example.edu", "aud", "another-client")))
        .isEqualTo(502);
    assertThat(
            signIn(server.browser(), "u5", Map.of("email", "u5@example.edu", "nonce", "replayed")))
        .isEqualTo(502);
  }

  @ParameterizedTest
  @CsvSource({
    "unrelated, true, false",
    "xms_edov, false, false",
    "xms_edov, true, true",
    "xms_edov, 1, true",
    "xms_edov, 0, false",
    "email_verified, false, false",
    "email_verified, true, true"
  })
  void onlyAVerifiedAddressClaimsAClassListEntry(String claim, String value, boolean claims) {
    String email = claim + value + "@example.edu";
    Browser browser = server.browser();

    signIn(
        browser,
        email,
        Map.of("email", email, claim, value.length() == 1 ? value : Boolean.valueOf(value)));

    assertThat(claimsEntryOnJoin(browser, email)).isEqualTo(claims);
    assertThat(server.context().getBean(AccountTable.class).withEmail(email).isPresent())
        .isEqualTo(claims);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void addressClaimsEntriesOnceTheProviderVerifiesIt(boolean isFromEarlierVersion) {
    String email = "later-" + isFromEarlierVersion + "@example.edu";
    if (isFromEarlierVersion) {
      server
          .context()
          .getBean(ExternalIdentityTable.class)
          .createAccount(
              new ExternalIdentityTable.ExternalIdentity(
                  PROVIDER.issuerUrl("campus").toString(), email),
              email,
              "Old");
    }
    Browser browser = server.browser();

    signIn(browser, email, Map.of("email", email));
    assertThat(claimsEntryOnJoin(browser, email)).isFalse();

    signIn(browser, email, Map.of("email", email, "xms_edov", true));
    assertThat(claimsEntryOnJoin(browser, email)).isTrue();
  }

  @Test
  void unverifiedAddressGetsNeitherAnAccountNorAnInvitation() {
    TestAccounts.TestUser admin = TestAccounts.signedIn(server, "Ada", AccountRole.ADMINISTRATOR);
    Map<String, Object> taken = Map.of("email", admin.account().email(), "email_verified", false);
    String invited = "invited@example.edu";
    String page =
        String.valueOf(
            admin
                .browser()
                .post("/en/admin/accounts", "email", invited, "role", "ADMINISTRATOR")
                .getResponseBody());
    Browser stranger = server.browser();
    Browser owner = server.browser();

    assertThat(signIn(stranger, "u9", taken)).isEqualTo(409);
    assertThat(signIn(admin.browser(), "u9", taken)).isEqualTo(409);
    assertThat(signIn(stranger, "u9", Map.of("email", invited, "email_verified", false)))
        .isEqualTo(303);
    owner.post(
        WithLtiPlatform.find(page, "(/en/password\\?token=[^<]+)"),
        "name",
        "Ivy",
        "password",
        "a long password");
    assertThat(signIn(stranger, "u9", Map.of("email", invited, "email_verified", false)))
        .isEqualTo(303);

    assertThat(owner.body("/en/admin/accounts")).has(mainText(invited));
    assertThat(stranger.get("/en/admin/accounts").getStatus().is4xxClientError()).isTrue();
  }

  @Test
  void operatorMayTrustAProviderThatSendsNoVerification() {
    MutablePropertySources settings =
        server.context().getBean(ConfigurableEnvironment.class).getPropertySources();
    settings.addFirst(new MapPropertySource("trust", Map.of("faultline.oidc.trust.email", "true")));
    try {
      signIn(server.browser(), "u6", Map.of("email", "u6@example.edu"));
      signIn(server.browser(), "u7", Map.of("email", "u7@example.edu", "xms_edov", false));
      signIn(server.browser(), "u8", Map.of("email", "u7@example.edu", "email_verified", false));
    } finally {
      settings.remove("trust");
    }

    assertThat(server.context().getBean(AccountTable.class).withEmail("u6@example.edu"))
        .isPresent();
    assertThat(server.context().getBean(AccountTable.class).withEmail("u7@example.edu")).isEmpty();
  }

  @Test
  void rejectsCallbackFromAnotherBrowser() {
    String callback = callback(server.browser());
    Browser victim = server.browser();
    victim.get("/en/sign-in/oidc");

    assertThat(victim.get(callback).getStatus().value()).isEqualTo(400);
    assertThat(victim.cookie("session")).isEmpty();
  }

  /// Joins a new course that lists `email`, and returns whether the browser got that entry.
  private static boolean claimsEntryOnJoin(Browser browser, String email) {
    Course course = TestCourse.create(server).course();
    CourseMemberTable members = server.context().getBean(CourseMemberTable.class);
    CourseMember entry =
        CourseMember.unclaimed(
            course.id(),
            CourseMember.CourseRole.LEARNER,
            email,
            "Listed",
            CourseMember.RosterIds.NONE);
    members.insert(entry);
    String link = "/en/join/" + course.joinCode();
    assertThat(browser.body(link)).has(mainText("You will join as")).has(noText(".invalid"));
    browser.post(link);
    assertThat(browser.get("/en/courses/" + course.id()).getStatus().value()).isEqualTo(200);
    return !members.find(course.id(), entry.id()).orElseThrow().isUnclaimed();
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
