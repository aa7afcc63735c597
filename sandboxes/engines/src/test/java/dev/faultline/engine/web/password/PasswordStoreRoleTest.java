package dev.faultline.engine.web.password;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.engine.web.WebRoleRunner;
import dev.faultline.engine.web.api.PasswordContext;
import dev.faultline.engine.web.api.PasswordRow;
import dev.faultline.engine.web.api.PasswordStore;
import dev.faultline.engine.web.world.JdkCrypto;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordStoreRoleTest {

  /// The reference with one flaw.
  private record FlawedStore(String flaw) implements PasswordStore {

    @Override
    public void register(String user, String password, PasswordContext context) {
      switch (flaw) {
        case "no-row" -> {}
        case "plaintext" -> context.save(user, new PasswordRow("plain", 10, "salt", password));
        case "low-cost" -> save(user, context.slowHash(password, user, 9), user, context);
        case "password-as-salt" -> save(user, context.slowHash("", user, 10), password, context);
        case "one-salt" ->
            save(
                user,
                context.slowHash(password, "salt", 10),
                context.crypto().randomToken(),
                context);
        case "name-as-salt" -> save(user, context.slowHash(password, user, 10), user, context);
        default -> new PlainPasswordStore().register(user, password, context);
      }
    }

    private static void save(String user, String hash, String salt, PasswordContext context) {
      context.save(user, new PasswordRow("slow", 10, salt, hash));
    }

    @Override
    public boolean login(String user, String password, PasswordContext context) {
      Optional<PasswordRow> before = context.find(user);
      if (flaw.equals("early-exit") && before.isEmpty()) {
        return false;
      }
      boolean isCorrect = new PlainPasswordStore().login(user, password, context);
      if (flaw.equals("keeps-row")) {
        before.ifPresent(row -> context.save(user, row));
      }
      return flaw.equals("accepts-all") || (isCorrect && !flaw.equals("refuses-all"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "password-register, accepts-all, password-login",
    "password-register, refuses-all, password-login",
    "password-register, no-row, password-slow-hash",
    "password-register, plaintext, password-slow-hash",
    "password-register, low-cost, password-slow-hash",
    "password-register, password-as-salt, password-slow-hash",
    "password-register, one-salt, password-salt",
    "password-register, name-as-salt, password-salt",
    "password-legacy, keeps-row, password-upgrade",
    "password-cost, keeps-row, password-upgrade",
    "password-probing, early-exit, password-timing"
  })
  void monitorRejectsAFlawedStore(String family, String flaw, String property) {
    new WebRoleRunner("password-store")
        .assertViolates(family, property, () -> new FlawedStore(flaw));
  }

  @Test
  void slowHashReadsExactly72Bytes() {
    String prefix = "é".repeat(35) + "a";

    assertThat(PasswordDatabase.simulatedHash(prefix + "b!", "salt", 10))
        .isEqualTo(PasswordDatabase.simulatedHash(prefix + "b?", "salt", 10))
        .isNotEqualTo(PasswordDatabase.simulatedHash(prefix + "c!", "salt", 10));
  }

  @Test
  void slowHashRefusesTheCostOfALegacyRow() {
    PasswordContext context = new PasswordDatabase().beginRequest(JdkCrypto.HASHING);

    assertThatThrownBy(() -> context.slowHash("secret", "", 0))
        .hasMessage("slowHash: the cost 0 is not in [4, 31]");
  }
}
