package dev.faultline.content;

import dev.faultline.grader.Judge;
import dev.faultline.sim.Engine;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// Where proofs of exercises and puzzles lie, and which parts of them are made again.
final class Proofs {

  /// The committed results, or for `./faultline test --full` a folder that does not exist.
  static final Path KEPT =
      Path.of(
          Boolean.getBoolean("faultline.full") ? "target/no-proofs" : "src/test/resources/proofs");

  static final Path MADE = Path.of("target", "proofs");

  private static final int MADE_AGAIN = 8;
  private static final int SHOWN = 16;

  private Proofs() {}

  /// Another text for other engines, another judge, or another copy.
  static String code(int copy) throws IOException, URISyntaxException {
    return print(Judge.class) + print(Engine.class) + copy;
  }

  /// True of an eighth of all hashes, and of another eighth for other code.
  static boolean isMadeAgain(String code, String hash) {
    return number(hash(code, hash), MADE_AGAIN) == 0;
  }

  static int number(String hash, int below) {
    return Integer.parseInt(hash.substring(0, 6), 16) % below;
  }

  static String hash(String... parts) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      for (String part : parts) {
        sha.update(part.getBytes(StandardCharsets.UTF_8));
        sha.update((byte) 0);
      }
      return HexFormat.of().formatHex(sha.digest()).substring(0, SHOWN);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /// Another one for other classes beside `type`.
  private static String print(Class<?> type) throws IOException, URISyntaxException {
    Path place = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    CRC32C print = new CRC32C();
    try (Stream<Path> walk = Files.walk(place)) {
      for (Path file : walk.filter(Files::isRegularFile).sorted().toList()) {
        print.update(Files.readAllBytes(file));
      }
    }
    return Long.toHexString(print.getValue());
  }
}
