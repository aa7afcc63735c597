package dev.faultline.grader.shadow;

import dev.faultline.grader.JudgeOptions;
import dev.faultline.grader.meter.MeteredJdkIndex;
import dev.faultline.grader.process.ChildProcessClassPath;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The archive of the metered collections, which tests share with judges and their AOT caches.
public final class Archive {

  public static final Path FILE =
      ChildProcessClassPath.shadows(JudgeOptions.defaults().cacheFolder());
  public static final MeteredJdkIndex SHADOWS = MeteredJdkJar.index(FILE);

  private static final Map<String, byte[]> CLASSES = MeteredJdkJar.classes(FILE);

  private Archive() {}

  /// Its classes by their names, in a map of the caller's own.
  public static Map<String, byte[]> classes() {
    return new HashMap<>(CLASSES);
  }
}
