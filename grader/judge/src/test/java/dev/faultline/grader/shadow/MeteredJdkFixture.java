package dev.faultline.grader.shadow;

import dev.faultline.api.Payload;
import dev.faultline.engine.BuiltInEngines;
import dev.faultline.grader.meter.MeteredJdkIndex;
import dev.faultline.runner.RunnerMain;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The jar of the metered JDK, built once for all tests.
public final class MeteredJdkFixture {

  /// That of every judge, so that all tests share one AOT cache for each kind of process.
  public static final Path CACHE_FOLDER = cacheFolder();

  public static final Path FILE = MeteredJdkJar.file(Optional.of(CACHE_FOLDER), inputs());
  public static final MeteredJdkIndex INDEX = MeteredJdkJar.index(FILE);

  private static final Map<String, byte[]> CLASSES = MeteredJdkJar.classes(FILE);

  private MeteredJdkFixture() {}

  /// A mutable copy of its classes, by name.
  public static Map<String, byte[]> classes() {
    return new HashMap<>(CLASSES);
  }

  private static Path cacheFolder() {
    String base = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    File folder =
        new File(base.isBlank() ? System.getProperty("user.home") + "/.cache" : base, "faultline");
    return (folder.mkdirs() || folder.canWrite()
            ? folder.toPath()
            : Path.of("target/process-cache"))
        .toAbsolutePath();
  }

  private static List<Path> inputs() {
    return Stream.of(Payload.class, BuiltInEngines.class, RunnerMain.class, MeteredJdkJar.class)
        .map(MeteredJdkFixture::locationOf)
        .toList();
  }

  private static Path locationOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the location of " + type + " is not a path", e);
    }
  }
}
