package dev.faultline.account;

import dev.faultline.grader.hash.Sha256;
import java.security.SecureRandom;
import java.util.Base64;

/// Random secrets for cookies and links. The database stores only their hashes.
public final class SecretTokens {

  private static final int BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private SecretTokens() {}

  /// 256 random bits, as 43 characters of base64url.
  public static String create() {
    byte[] bytes = new byte[BYTES];
    RANDOM.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /// SHA-256, as 64 hexadecimal digits.
  public static String hash(String token) {
    return Sha256.hex(token);
  }
}
