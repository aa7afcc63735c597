package dev.faultline.engine.web.login;

import dev.faultline.engine.web.WebRoleRunner;
import dev.faultline.engine.web.api.HttpResponse;
import dev.faultline.engine.web.api.LoginAttempt;
import dev.faultline.engine.web.api.LoginGuard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginGuardRoleTest {

  /// Each case makes the reference return `status` where its check `check` decided otherwise.
  @ParameterizedTest
  @CsvSource({
    "login-errors, wrong, 200, login-password",
    "login-errors, correct, 403, login-password",
    "login-errors, correct, 429, login-available",
    "login-window, account, 403, login-account-limit"
  })
  void monitorRejectsAWrongStatus(String family, String check, int status, String property) {
    LoginGuard reference = new PlainLoginGuard();

    assertViolates(
        family,
        property,
        (attempt, accounts, context) -> {
          HttpResponse response = reference.login(attempt, accounts, context);
          return response.explanation().equals(check)
              ? HttpResponse.of(status).withBody("Wrong name or password.")
              : response;
        });
  }

  @Test
  void errorThatRevealsAnAccountIsRejected() {
    assertViolates(
        "login-errors",
        "login-same-error",
        (attempt, accounts, _) ->
            HttpResponse.of(403).withBody("exists: " + accounts.exists(attempt.user())));
  }

  @Test
  void verifyingBeforeBlockingIsRejected() {
    LoginGuard reference = new PlainLoginGuard();

    assertViolates(
        "login-window",
        "login-account-limit",
        (attempt, accounts, context) ->
            accounts.verify(attempt.user(), attempt.password())
                ? HttpResponse.of(200)
                : reference.login(attempt, accounts, context));
  }

  @Test
  void guardWithoutLimitsAllowsSpraying() {
    assertViolates(
        "login-spraying",
        "login-address-limit",
        (attempt, accounts, _) ->
            HttpResponse.of(accounts.verify(attempt.user(), attempt.password()) ? 200 : 403));
  }

  @Test
  void guardThatNeverBlocksAKnownDeviceIsRejected() {
    LoginGuard reference = new PlainLoginGuard();

    assertViolates(
        "login-device-abuse",
        "login-known-device",
        (attempt, accounts, context) -> {
          HttpResponse response = reference.login(attempt, accounts, context);
          int unblocked =
              ShopLoginAccounts.isCorrect(attempt.user(), attempt.password()) ? 200 : 403;
          return response.explanation().equals("device")
              ? HttpResponse.of(unblocked).withBody("Wrong name or password.")
              : response;
        });
  }

  @Test
  void guardThatIgnoresDevicesLocksTheOwnerOut() {
    LoginGuard reference = new PlainLoginGuard();

    assertViolates(
        "login-lockout",
        "login-known-device",
        (sent, accounts, context) -> {
          String device = context.crypto().randomToken();
          var attempt = new LoginAttempt(sent.user(), sent.password(), sent.address(), device);
          return reference.login(attempt, accounts, context);
        });
  }

  private static void assertViolates(String family, String property, LoginGuard guard) {
    new WebRoleRunner("login-guard").assertViolates(family, property, () -> guard);
  }
}
