package dev.faultline.grader.shadow;

import dev.faultline.api.Payload;
import dev.faultline.grader.meter.MeteredJdkIndex;
import dev.faultline.runner.RunnerMain;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The archive of the metered collections, made once for all tests.
public final class Archive {

  public static final Path FILE =
      MeteredJdkJar.file(Optional.of(Path.of("target/shadows")), makers());
  public static final MeteredJdkIndex SHADOWS = MeteredJdkJar.index(FILE);

  private static final Map<String, byte[]> CLASSES = MeteredJdkJar.classes(FILE);

  private Archive() {}

  /// Its classes by their names, in a map of the caller's own.
  public static Map<String, byte[]> classes() {
    return new HashMap<>(CLASSES);
  }

  private static List<Path> makers() {
    return Stream.of(Payload.class, RunnerMain.class, MeteredJdkJar.class)
        .map(Archive::placeOf)
        .toList();
  }

  private static Path placeOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the place of " + type + " is no path", e);
    }
  }
}
