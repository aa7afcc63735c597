package dev.faultline.engine.web.world;

import dev.faultline.engine.web.api.Crypto;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.Check;
import dev.faultline.sim.metering.Meter;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// [Crypto] by the JDK's providers. The meter is paused outside a strategy's callbacks, so the
/// engine's own nodes use it for free.
public final class JdkCrypto implements Crypto {

  /// For monitors and scenarios, which hash but draw no tokens.
  public static final Crypto HASHING =
      new JdkCrypto(() -> {
        throw Check.failed("JdkCrypto.HASHING has no random numbers; use a node's crypto()");
      });

  private static final int CALL_COST = 200;
  private static final String HMAC = "HmacSHA256";

  private final RandomGenerator random;

  JdkCrypto(RandomGenerator random) {
    this.random = random;
  }

  @Override
  public byte[] sha256(byte[] data) {
    charge(ApiMisuseException.requireNonNull("sha256", data).length);
    try {
      return MessageDigest.getInstance("SHA-256").digest(data);
    } catch (GeneralSecurityException e) {
      throw Check.failed("the JDK has no SHA-256: " + e);
    }
  }

  @Override
  public String sha256Hex(String text) {
    return HexFormat.of().formatHex(sha256(utf8("sha256Hex", text)));
  }

  @Override
  public byte[] hmacSha256(byte[] key, byte[] data) {
    charge(ApiMisuseException.requireNonNull("hmacSha256", key).length);
    charge(ApiMisuseException.requireNonNull("hmacSha256", data).length);
    if (key.length == 0) {
      throw new ApiMisuseException("web.empty-key", "hmacSha256: the key is empty");
    }
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key, HMAC));
      return mac.doFinal(data);
    } catch (GeneralSecurityException e) {
      throw Check.failed("the JDK has no " + HMAC + ": " + e);
    }
  }

  @Override
  public String hmacSha256Hex(String key, String text) {
    byte[] mac = hmacSha256(utf8("hmacSha256Hex", key), utf8("hmacSha256Hex", text));
    return HexFormat.of().formatHex(mac);
  }

  @Override
  public boolean constantTimeEquals(byte[] a, byte[] b) {
    Meter.scan(ApiMisuseException.requireNonNull("constantTimeEquals", a).length);
    return MessageDigest.isEqual(a, ApiMisuseException.requireNonNull("constantTimeEquals", b));
  }

  @Override
  public boolean constantTimeEquals(String a, String b) {
    return constantTimeEquals(utf8("constantTimeEquals", a), utf8("constantTimeEquals", b));
  }

  @Override
  public String randomToken() {
    charge(0);
    HexFormat hex = HexFormat.of();
    byte[] bits =
        hex.parseHex(hex.toHexDigits(random.nextLong()) + hex.toHexDigits(random.nextLong()));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
  }

  /// A step per byte, and the memory of the result.
  private static void charge(int bytes) {
    Meter.tick(CALL_COST);
    Meter.tick(bytes);
    Meter.text(64);
  }

  private static byte[] utf8(String method, String text) {
    Meter.text(ApiMisuseException.requireNonNull(method, text).length());
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
