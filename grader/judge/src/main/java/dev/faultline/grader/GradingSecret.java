package dev.faultline.grader;

import dev.faultline.sim.metering.CanarySeeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The secret from which seeds are derived; hidden seeds cannot be predicted without it.
///
/// Each HMAC-SHA256 over exercise, version, family and a counter yields four seeds of eight bytes.
public final class GradingSecret {

  /// The publicly known secret of the visible runs.
  public static final GradingSecret PUBLIC =
      new GradingSecret("faultline: visible runs".getBytes(StandardCharsets.UTF_8));

  private static final int BYTES = 32;
  private static final int FINGERPRINT_BYTES = 8;
  private static final String MAC = "HmacSHA256";
  private static final String OWNER_ONLY = "rw-------";

  private final byte[] bytes;

  private GradingSecret(byte[] bytes) {
    this.bytes = bytes;
  }

  /// Loads the secret from `file`, creating it with owner-only permissions if it is missing.
  ///
  /// @throws UnusableFileException if others can read the file, or it holds no secret
  public static GradingSecret loadOrCreate(Path file) {
    try {
      if (!Files.exists(file)) {
        create(file);
      }
      checkMode(file);
      return ofHex(Files.readString(file).strip());
    } catch (IllegalArgumentException e) {
      throw new UnusableFileException(
          "secret file " + file + " holds no secret: restore it, or delete it for a new one");
    } catch (IOException e) {
      throw new UncheckedIOException("secret file " + file + " cannot be read or created", e);
    }
  }

  /// The secret with these bytes in hexadecimal, at least 16 of them.
  ///
  /// @throws IllegalArgumentException when it is not hexadecimal or too short
  public static GradingSecret ofHex(String hex) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    if (bytes.length < BYTES / 2) {
      throw new IllegalArgumentException(
          "a secret of " + bytes.length + " bytes is too short; use at least " + BYTES / 2);
    }
    return new GradingSecret(bytes);
  }

  /// A hexadecimal identifier that does not reveal the secret.
  public String fingerprint() {
    return HexFormat.of().formatHex(mac().doFinal(bytes("fingerprint")), 0, FINGERPRINT_BYTES);
  }

  /// The seeds of the first `count` runs of a family: four from each HMAC.
  public List<Long> seeds(String exerciseId, String version, String family, int count) {
    Mac mac = mac();
    String prefix = String.join("\n", "seeds", exerciseId, version, family, "");
    List<Long> seeds = new ArrayList<>(count);
    for (int block = 0; seeds.size() < count; block++) {
      LongBuffer longs = ByteBuffer.wrap(mac.doFinal(bytes(prefix + block))).asLongBuffer();
      while (longs.hasRemaining() && seeds.size() < count) {
        long seed = longs.get();
        // Some seeds are reserved for canary runs, so a real run must not get one.
        if (!CanarySeeds.isCanary(seed)) {
          seeds.add(seed);
        }
      }
    }
    return seeds;
  }

  private Mac mac() {
    try {
      Mac mac = Mac.getInstance(MAC);
      mac.init(new SecretKeySpec(bytes, MAC));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + MAC, e);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /// Creates the file atomically. If two processes race, the first one wins.
  private static void create(Path file) throws IOException {
    byte[] generated = new byte[BYTES];
    new SecureRandom().nextBytes(generated);
    Path folder = file.toAbsolutePath().getParent();
    Files.createDirectories(folder);
    FileAttribute<?> mode =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNER_ONLY));
    Path temporary = Files.createTempFile(folder, "secret", ".part", mode);
    try {
      Files.writeString(
          temporary, HexFormat.of().formatHex(generated) + "\n", StandardOpenOption.SYNC);
      Files.createLink(file, temporary);
    } catch (FileAlreadyExistsException e) {
      // Another process was first.
    } finally {
      Files.delete(temporary);
    }
  }

  private static void checkMode(Path file) throws IOException {
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
    Set<PosixFilePermission> allowed = PosixFilePermissions.fromString(OWNER_ONLY);
    if (!allowed.containsAll(mode)) {
      throw new UnusableFileException(
          "secret file "
              + file
              + " has mode "
              + PosixFilePermissions.toString(mode)
              + ": others can read or run it; run chmod 600 on it");
    }
  }
}
