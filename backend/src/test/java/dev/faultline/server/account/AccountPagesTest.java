package dev.faultline.server.account;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.account.AccountTable;
import dev.faultline.account.PasswordService;
import dev.faultline.account.SignInService;
import dev.faultline.content.model.Language;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.TokenClient;
import dev.faultline.server.fixture.WithServer;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

class AccountPagesTest extends WithServer {

  private static final String PASSWORD = "correct horse battery";
  private static final Pattern LINK = Pattern.compile("/en/password\\?token=[\\w-]{43}");

  @Test
  void signInMergesAnonymousWorkAndInvalidatesVisitorCookie() {
    Browser browser = server.browser();
    String verdict = "/en/submissions/" + browser.submitForId("paxos/acceptor", "class A {}");
    String visitor = browser.cookie("visitor");
    signUp("Ann@Example.edu ");

    browser.post("/en/sign-in", "email", "ａｎｎ@example.edu", "password", PASSWORD, "keep", "yes");

    assertThat(status(browser.get(verdict))).isEqualTo(200);
    assertThat(status(signIn("ann@example.edu", PASSWORD).get(verdict))).isEqualTo(200);
    assertThat(status(server.browser().with("visitor", visitor).get(verdict))).isEqualTo(404);
    assertThat(browser.cookie("visitor")).isEmpty();
  }

  @Test
  void signInCanSkipMergingAnonymousWork() {
    Browser browser = server.browser();
    String verdict = "/en/submissions/" + browser.submitForId("paxos/acceptor", "class A {}");
    signUp("shared@example.edu");

    browser.post("/en/sign-in", "email", "shared@example.edu", "password", PASSWORD);
    int signedIn = status(browser.get(verdict));
    browser.post("/en/sign-out");

    assertThat(signedIn).isEqualTo(404);
    assertThat(status(browser.get(verdict))).isEqualTo(200);
  }

  @Test
  void signingInRotatesTheSessionAndSigningOutRevokesIt() {
    signUp("bob@example.edu");
    Browser browser = signIn("bob@example.edu", PASSWORD);
    String first = browser.cookie("session");

    browser.post("/en/sign-in", "email", "bob@example.edu", "password", PASSWORD);
    String second = browser.cookie("session");
    assertThat(isSignedIn(server.browser().with("session", first))).isFalse();
    assertThat(isSignedIn(browser)).isTrue();

    browser.post("/en/sign-out");
    assertThat(isSignedIn(server.browser().with("session", second))).isFalse();
  }

  @Test
  void changingThePasswordEndsTheOtherSessions() {
    signUp("cat@example.edu");
    Browser laptop = signIn("cat@example.edu", PASSWORD);
    Browser stolen = signIn("cat@example.edu", PASSWORD);
    TokenClient token = TokenClient.create(server, stolen);

    int guessed =
        status(
            stolen.post(
                "/en/account/password", "current", "guess", "password", "the thief's choice"));
    laptop.post("/en/account/password", "current", PASSWORD, "password", "another long one");

    assertThat(guessed).isEqualTo(401);
    assertThat(token.status(TestTerm.COFFEE)).isEqualTo(401);
    assertThat(isSignedIn(laptop)).isTrue();
    assertThat(isSignedIn(stolen)).isFalse();
    assertThat(isSignedIn(signIn("cat@example.edu", "another long one"))).isTrue();
  }

  @Test
  void responsesDoNotRevealWhichAddressesHaveAccounts() {
    signUp("dan@example.edu");
    Browser browser = server.browser();

    String known =
        browser
            .post("/en/sign-in", "email", "dan@example.edu", "password", "wrong")
            .getResponseBody();
    String unknown =
        browser
            .post("/en/sign-in", "email", "don@example.edu", "password", "wrong")
            .getResponseBody();
    int again =
        status(
            browser.post(
                "/en/sign-up",
                "email",
                "dan@example.edu",
                "name",
                "Eve",
                "password",
                "the thief's choice"));

    // Each page has a random key against repeats.
    String key = Html.field(Objects.requireNonNull(known), "_once");
    String otherKey = Html.field(Objects.requireNonNull(unknown), "_once");
    assertThat(known)
        .has(mainText("address or the password is wrong"))
        .isEqualTo(unknown.replace("don@", "dan@").replace(otherKey, key));
    assertThat(again).isEqualTo(303);
    assertThat(isSignedIn(signIn("dan@example.edu", "the thief's choice"))).isFalse();
  }

  @Test
  void guessingIsThrottledButTheOwnersBrowserStillGetsIn() {
    signUp("eve@example.edu");
    Browser owner = signIn("eve@example.edu", PASSWORD);
    owner.post("/en/sign-out");
    Browser guesser = server.browser().with("device", owner.cookie("device") + "0");

    for (int i = 0; i < 10; i++) {
      assertThat(
              status(
                  guesser.post("/en/sign-in", "email", "eve@example.edu", "password", "guess" + i)))
          .isEqualTo(401);
    }

    assertThat(
            status(guesser.post("/en/sign-in", "email", "EVE@example.edu", "password", PASSWORD)))
        .isEqualTo(429);
    assertThat(status(owner.post("/en/sign-in", "email", "eve@example.edu", "password", PASSWORD)))
        .isEqualTo(303);
  }

  @Test
  void setupLinkAndInvitationEachWorkOnce() {
    PasswordService passwords = server.context().getBean(PasswordService.class);
    String earlier = passwords.setupLink(/* revokesOthers= */ true).orElseThrow();
    String setup = passwords.setupLink(/* revokesOthers= */ true).orElseThrow();
    assertThat(status(server.browser().get(earlier)))
        .as("the link of an earlier start")
        .isEqualTo(400);
    Browser admin = server.browser();
    int tooShort =
        status(
            admin.post(
                setup, "email", "root@example.edu", "name", "<b>Root</b>", "password", "short"));
    admin.post(setup, "email", "root@example.edu", "name", "<b>Root</b>", "password", PASSWORD);

    Matcher link =
        LINK.matcher(
            admin
                .post("/en/admin/accounts", "email", "ida@example.edu", "role", "INSTRUCTOR")
                .getResponseBody());
    assertThat(link.find()).isTrue();
    Browser ida = server.browser();
    ida.body(link.group());
    ida.post(link.group(), "email", "root@example.edu", "name", "Ida", "password", PASSWORD);

    assertThat(tooShort).isEqualTo(400);
    assertThat(passwords.setupLink(/* revokesOthers= */ true)).isEmpty();
    assertThat(status(server.browser().get(setup))).isEqualTo(400);
    assertThat(status(server.browser().get(link.group()))).isEqualTo(400);
    assertThat(ida.body("/en/account")).has(mainText("ida@example.edu · Instructor"));
    assertThat(status(ida.get("/en/admin/accounts"))).isEqualTo(404);
    assertThat(admin.body("/zh/admin/accounts")).has(mainText("<b>Root"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://evil.example/",
        "//evil.example",
        "/\\evil.example",
        "/en/%zz",
        "/en/a b"
      })
  void signInContinuesOnlyOnThisSite(String next) {
    assertThat(SignInService.destination(next, Language.EN)).isEqualTo("/en/mine");
  }

  @Test
  void deletingAnAccountFreesItsAddressAndEndsItsSessions() {
    signUp("gus@example.edu");
    Browser browser = signIn("gus@example.edu", PASSWORD);
    assertThat(status(browser.post("/en/mine/code"))).isEqualTo(409);

    browser.post("/en/mine/deletion", "sure", "yes");

    assertThat(isSignedIn(browser)).isFalse();
    assertThat(server.context().getBean(AccountTable.class).withEmail("gus@example.edu")).isEmpty();
  }

  @Test
  void passwordsAreStoredWithArgon2id() {
    signUp("hal@example.edu");

    assertThat(
            server
                .context()
                .getBean(JdbcClient.class)
                .sql("select password_hash from account where email = 'hal@example.edu'")
                .query(String.class)
                .single())
        .startsWith("$argon2id$v=19$m=19456,t=2,p=1$");
  }

  private static void signUp(String email) {
    assertThat(
            status(
                server
                    .browser()
                    .post("/en/sign-up", "email", email, "name", "Test", "password", PASSWORD)))
        .isEqualTo(303);
  }

  private static Browser signIn(String email, String password) {
    Browser browser = server.browser();
    browser.post("/en/sign-in", "email", email, "password", password);
    return browser;
  }

  private static boolean isSignedIn(Browser browser) {
    return status(browser.get("/en/account")) == 200;
  }

  private static int status(EntityExchangeResult<String> result) {
    return result.getStatus().value();
  }
}
