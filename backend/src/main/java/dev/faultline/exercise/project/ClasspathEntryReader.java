package dev.faultline.exercise.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The files that a class was loaded with: those of its jar, or of its folder where it was built
/// and not packed.
final class ClasspathEntryReader {

  private ClasspathEntryReader() {}

  /// Contents by path, such as `dev/faultline/api/Context.class`.
  ///
  /// @param isWanted selects the paths to read
  static Map<String, byte[]> of(Class<?> type, Predicate<String> isWanted) {
    Path place = placeOf(type);
    try {
      if (Files.isDirectory(place)) {
        return read(place, isWanted);
      }
      try (FileSystem jar = FileSystems.newFileSystem(place)) {
        return read(jar.getPath("/"), isWanted);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(place + " cannot be read", e);
    }
  }

  private static Map<String, byte[]> read(Path root, Predicate<String> isWanted)
      throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    try (Stream<Path> walk = Files.walk(root)) {
      for (Path file : walk.filter(Files::isRegularFile).toList()) {
        String path = root.relativize(file).toString().replace('\\', '/');
        if (isWanted.test(path)) {
          files.put(path, Files.readAllBytes(file));
        }
      }
    }
    return files;
  }

  private static Path placeOf(Class<?> type) {
    try {
      URI place = type.getProtectionDomain().getCodeSource().getLocation().toURI();
      return Path.of(place);
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the place of " + type.getName() + " is no path", e);
    }
  }
}
