package dev.faultline.visitor.records;

import dev.faultline.sharedstate.ExpiringMap;
import dev.faultline.sharedstate.SharedState;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Codes by which a visitor shows that another browser is theirs too. Each is good once and for ten
/// minutes. Only its hash is kept, in the shared state: losing that costs a new code.
///
/// Length protects a code against guessing, not a rate limit: a class behind one NAT shares an
/// address, so any limit on wrong codes would let one student lock out the others.
@Component
final class DevicePairingCodes {

  static final Duration LIFE = Duration.ofMinutes(10);

  /// No characters that are easily confused.
  private static final String LETTERS = "23456789ABCDEFGHJKMNPQRSTVWXYZ";

  /// 30^12 codes: 100,000 guesses a second hit a given one in its life with a chance of 10^-10.
  private static final int LENGTH = 12;

  private static final int GROUP_LENGTH = 4;
  private static final int MAX_CODES = 10_000;

  private final SecureRandom random = new SecureRandom();
  private final ExpiringMap visitorByHash;
  private final ExpiringMap hashByVisitor;

  DevicePairingCodes(SharedState shared) {
    this.visitorByHash = shared.map("device-code", LIFE, MAX_CODES);
    this.hashByVisitor = shared.map("device-code-of", LIFE, MAX_CODES);
  }

  /// A new code for `visitor`, which replaces the previous one; such as `K7MQ-4TXP-9WZD`.
  String issue(UUID visitor) {
    hashByVisitor.take(visitor.toString()).ifPresent(visitorByHash::take);
    StringBuilder code = new StringBuilder();
    for (int i = 0; i < LENGTH; i++) {
      code.append(i > 0 && i % GROUP_LENGTH == 0 ? "-" : "");
      code.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    String hash = hash(plain(code.toString()));
    visitorByHash.put(hash, visitor.toString());
    hashByVisitor.put(visitor.toString(), hash);
    return code.toString();
  }

  /// The visitor whose code is `typed`, ignoring case and separators. The code stays valid.
  Optional<UUID> look(String typed) {
    return visitorByHash.get(hash(plain(typed))).map(UUID::fromString);
  }

  /// The same, and the code is used up.
  Optional<UUID> take(String typed) {
    return visitorByHash.take(hash(plain(typed))).map(UUID::fromString);
  }

  private static String plain(String typed) {
    return typed.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
  }

  private static String hash(String code) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      return HexFormat.of().formatHex(sha.digest(code.getBytes(StandardCharsets.US_ASCII)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK has no SHA-256", e);
    }
  }
}
