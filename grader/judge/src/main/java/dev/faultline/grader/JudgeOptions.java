package dev.faultline.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// How a {@link Judge} is set up.
///
/// @param prestartedRunners pre-started runner processes, which is also how many submissions run at
///   once
/// @param compilers the maximum number of compiler processes; all but one start on demand
/// @param startLimit processor time until a process is ready
/// @param compileLimit processor time for compiling one submission
/// @param runLimit processor time for all runs of one submission
/// @param cacheFolder the folder for startup caches, if any
/// @param maxIdleRunners the maximum number of runners that are kept for learners, if memory allows
public record JudgeOptions(
    int prestartedRunners,
    int compilers,
    Duration startLimit,
    Duration compileLimit,
    Duration runLimit,
    Optional<Path> cacheFolder,
    int maxIdleRunners) {

  public JudgeOptions {
    if (prestartedRunners < 1 || compilers < 1) {
      throw new IllegalArgumentException(
          "the grader needs at least one runner and one compiler, not "
              + prestartedRunners
              + " and "
              + compilers);
    }
  }

  /// Options under which only the machine limits the idle runners.
  public JudgeOptions(
      int prestartedRunners,
      int compilers,
      Duration startLimit,
      Duration compileLimit,
      Duration runLimit,
      Optional<Path> cacheFolder) {
    this(
        prestartedRunners,
        compilers,
        startLimit,
        compileLimit,
        runLimit,
        cacheFolder,
        Integer.MAX_VALUE);
  }

  /// For this machine: a runner for each core, up to two compilers, and the user's cache folder if
  /// it is writable.
  public static JudgeOptions defaults() {
    return new JudgeOptions(
        Runtime.getRuntime().availableProcessors(),
        2,
        Duration.ofSeconds(30),
        Duration.ofSeconds(3),
        Duration.ofSeconds(10),
        Optional.of(userCacheFolder(System.getenv())).filter(JudgeOptions::canBeWritten));
  }

  /// For sequential grading, as on the command line: one process of each kind, so that they do not
  /// compete for CPU.
  public static JudgeOptions oneAtATime() {
    return defaults().withPrestartedRunners(1).withCompilers(1);
  }

  /// A copy with `count` pre-started runners.
  public JudgeOptions withPrestartedRunners(int count) {
    return new JudgeOptions(
        count, compilers, startLimit, compileLimit, runLimit, cacheFolder, maxIdleRunners);
  }

  /// A copy that keeps at most `count` idle runners.
  public JudgeOptions withMaxIdleRunners(int count) {
    return new JudgeOptions(
        prestartedRunners, compilers, startLimit, compileLimit, runLimit, cacheFolder, count);
  }

  /// A copy with `count` compilers.
  public JudgeOptions withCompilers(int count) {
    return new JudgeOptions(
        prestartedRunners, count, startLimit, compileLimit, runLimit, cacheFolder, maxIdleRunners);
  }

  /// A copy with this CPU time limit for compiling one submission.
  public JudgeOptions withCompileLimit(Duration limit) {
    return new JudgeOptions(
        prestartedRunners, compilers, startLimit, limit, runLimit, cacheFolder, maxIdleRunners);
  }

  /// A copy with this CPU time limit for all runs of one submission.
  public JudgeOptions withRunLimit(Duration limit) {
    return new JudgeOptions(
        prestartedRunners, compilers, startLimit, compileLimit, limit, cacheFolder, maxIdleRunners);
  }

  /// False, for example, for a service account without a home directory.
  private static boolean canBeWritten(Path folder) {
    try {
      return Files.isWritable(Files.createDirectories(folder));
    } catch (IOException _) {
      return false;
    }
  }

  static Path userCacheFolder(Map<String, String> environment) {
    String cache = environment.getOrDefault("XDG_CACHE_HOME", "");
    Path base =
        cache.isBlank() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(cache);
    return base.resolve("faultline");
  }
}
