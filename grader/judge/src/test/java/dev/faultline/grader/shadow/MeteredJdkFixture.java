package dev.faultline.grader.shadow;

import dev.faultline.grader.meter.MeteredJdkIndex;
import dev.faultline.grader.process.ChildProcessClassPath;
import dev.faultline.grader.process.ProcessFixtures;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The jar of the metered JDK, built once for all tests.
public final class MeteredJdkFixture {

  public static final Path FILE =
      ChildProcessClassPath.meteredJdk(Optional.of(ProcessFixtures.CACHE_FOLDER));
  public static final MeteredJdkIndex INDEX = MeteredJdkJar.index(FILE);

  private static final Map<String, byte[]> CLASSES = MeteredJdkJar.classes(FILE);

  private MeteredJdkFixture() {}

  /// A mutable copy of its classes, by name.
  public static Map<String, byte[]> classes() {
    return new HashMap<>(CLASSES);
  }
}
