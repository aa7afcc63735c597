package dev.faultline.engine.web.login;

import dev.faultline.engine.web.api.LoginAccounts;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.metering.Meter;
import java.util.Locale;
import java.util.Optional;

/// The shop's accounts: Alice, Bob, Mallory, and `user1` to `user999`.
final class ShopLoginAccounts implements LoginAccounts {

  static final String ALICE_PASSWORD = "wonderland";
  static final String BOB_PASSWORD = "can-we-fix-it";
  static final String MALLORY_PASSWORD = "hunter2";

  /// The password of `user7`, which spraying finds.
  static final String COMMON_PASSWORD = "Summer2026";

  private boolean wasVerifyCalled;

  static boolean isCorrect(String user, String password) {
    return password(user).equals(Optional.of(password));
  }

  /// Whether [#verify] was called since the last call of this method.
  boolean pollVerifyCalled() {
    boolean result = wasVerifyCalled;
    wasVerifyCalled = false;
    return result;
  }

  @Override
  public boolean exists(String user) {
    return password(ApiMisuseException.requireNonNull("exists", user)).isPresent();
  }

  @Override
  public boolean verify(String user, String password) {
    wasVerifyCalled = true;
    return isCorrect(
        ApiMisuseException.requireNonNull("verify", user),
        ApiMisuseException.requireNonNull("verify", password));
  }

  private static Optional<String> password(String user) {
    Meter.scan(user.length());
    String name = user.toLowerCase(Locale.ROOT);
    return switch (name) {
      case "alice" -> Optional.of(ALICE_PASSWORD);
      case "bob" -> Optional.of(BOB_PASSWORD);
      case "mallory" -> Optional.of(MALLORY_PASSWORD);
      case "user3" -> Optional.of("leaked-3"); // Reused from a site that was breached.
      case "user7" -> Optional.of(COMMON_PASSWORD);
      default -> Optional.of(name + "-secret").filter(_ -> name.matches("user[1-9][0-9]{0,2}"));
    };
  }
}
