package dev.faultline.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.account.PasswordLinkTable.PasswordLink;
import dev.faultline.content.model.Language;
import dev.faultline.infrastructure.storage.TestDatabase;
import dev.faultline.infrastructure.visitor.AccountRole;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PasswordLinkTableTest {

  private static final String EMAIL = "ida@example.edu";
  private static final Duration DAY = Duration.ofDays(1);

  @Test
  void onlyValidLinksOfTheAddressGiveRoles() {
    checkRoles(TestDatabase.H2);
  }

  @Test
  @Tag("integration")
  void onlyValidLinksOfTheAddressGiveRolesOnPostgres() {
    checkRoles(TestDatabase.POSTGRESQL);
  }

  private static void checkRoles(TestDatabase database) {
    PasswordLinkTable links =
        new PasswordLinkTable(database.empty(), Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
    PasswordLink invitation = new PasswordLink(EMAIL, AccountRole.INSTRUCTOR);

    String path = links.create(invitation, DAY, Language.EN);
    links.create(new PasswordLink("lea@example.edu", AccountRole.LEARNER), DAY, Language.EN);
    links.create(new PasswordLink(EMAIL, AccountRole.ADMINISTRATOR), Duration.ZERO, Language.EN);

    assertThat(links.roles(EMAIL)).containsExactly(AccountRole.INSTRUCTOR);
    assertThat(links.find(path.substring(path.indexOf('=') + 1))).contains(invitation);
  }
}
