package dev.faultline.server.account;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import dev.faultline.account.AccountTable;
import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sign-up, password reset and replies to questions through a real SMTP server on loopback.
@Tag("integration")
class PasswordMailTest {

  private static final String SITE = "https://faultline.example.edu";
  private static final Pattern LINK = Pattern.compile(SITE + "(/zh/password\\?token=\\S+)");

  @Test
  void accountIsCreatedAndResetOnlyThroughMailedLinks(@TempDir Path data)
      throws IOException, MessagingException {
    GreenMail smtp = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtp").dynamicPort());
    smtp.start();
    smtp.setUser("site", "secret");
    Map<String, Object> settings =
        Map.of(
            "faultline.public.url",
            SITE,
            "faultline.site.name",
            "Ada's {0} 实验室",
            "faultline.smtp.url",
            "smtp://127.0.0.1:" + smtp.getSmtp().getPort(),
            "faultline.smtp.user",
            "site",
            "faultline.smtp.password",
            "secret",
            "faultline.smtp.from",
            "faultline@example.edu");
    try (TestServer server = TestServer.configured(data, settings)) {
      Browser first = server.browser();
      first.post(
          "/zh/sign-up", "email", "li@example.edu", "name", "冒名", "password", "not from the mail");
      assertThat(server.context().getBean(AccountTable.class).withEmail("li@example.edu"))
          .isEmpty();
      first.post(link(smtp, 1), "name", "李雷", "password", "the first password");
      assertThat(first.body("/zh/account")).has(elementWithText(".account-link", "李雷"));

      Browser second = server.browser();
      String unknown =
          second.post("/zh/password-reset", "email", "wu@example.edu").getResponseBody();
      String known = second.post("/zh/password-reset", "email", "li@example.edu").getResponseBody();
      second.post(link(smtp, 2), "password", "the second password");

      assertThat(known).isEqualTo(Objects.requireNonNull(unknown).replace("wu@", "li@"));
      assertThat(second.body("/zh/account")).has(elementWithText(".account-link", "李雷"));
      assertThat(first.get("/zh/account").getStatus().value()).isEqualTo(303);
      assertThat(smtp.getReceivedMessages())
          .extracting(it -> it.getSubject())
          .containsExactly("注册Ada's {0} 实验室账号", "设置Ada's {0} 实验室密码");

      repliesAreMailed(TestTerm.create(server), smtp);
      failuresAreShownToAdministrators(server, smtp);
    } finally {
      smtp.stop();
    }
  }

  private static void repliesAreMailed(TestTerm term, GreenMail smtp)
      throws IOException, MessagingException {
    String thread = term.ask("Why?");
    term.learner().get(thread.replace("/en/", "/zh/"));

    term.teacher().post(thread, "text", "See <b>line 3</b> {0}");
    assertThat(smtp.waitForIncomingEmail(TestServer.TIMEOUT.toMillis(), 3)).isTrue();
    term.learner().post(thread, "text", "Which file?");
    assertThat(smtp.waitForIncomingEmail(TestServer.TIMEOUT.toMillis(), 4)).isTrue();

    assertThat(
            smtp.getReceivedMessagesForDomain(term.course().member().email())[0]
                .getContent()
                .toString())
        .contains("Ida 写道", "See <b>line 3</b> {0}", SITE + thread.replace("/en/", "/zh/"));
    assertThat(
            smtp.getReceivedMessagesForDomain(term.course().instructor().account().email())[0]
                .getContent()
                .toString())
        .contains("Which file?");
  }

  private static void failuresAreShownToAdministrators(TestServer server, GreenMail smtp) {
    Browser admin = TestAccounts.signedIn(server, "Root", AccountRole.ADMINISTRATOR).browser();
    assertThat(admin.body("/en/admin/accounts")).has(noText("could not be sent"));

    smtp.getUserManager().getUser("site").setPassword("changed");
    server.browser().post("/en/password-reset", "email", "li@example.edu");
    awaitText(admin, "could not be sent", "535 ", "FAULTLINE_SMTP_");

    smtp.getUserManager().getUser("site").setPassword("secret");
    server.browser().post("/en/sign-up", "email", "wu@example.edu");
    awaitText(admin, "535 ", "accepted another mail");
  }

  private static void awaitText(Browser admin, String... texts) {
    Awaitility.await()
        .atMost(TestServer.TIMEOUT)
        .untilAsserted(() -> assertThat(admin.body("/en/admin/accounts")).has(mainText(texts)));
  }

  private static String link(GreenMail smtp, int count) throws IOException, MessagingException {
    assertThat(smtp.waitForIncomingEmail(TestServer.TIMEOUT.toMillis(), count)).isTrue();
    MimeMessage mail = smtp.getReceivedMessages()[count - 1];
    Matcher link = LINK.matcher(mail.getContent().toString());
    assertThat(link.find()).isTrue();
    return link.group(1);
  }
}
