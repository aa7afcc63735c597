package dev.faultline.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The engines of this tree, by their folders: a new one is tested without an entry anywhere.
public final class EngineNames {

  private EngineNames() {}

  public static List<String> all() {
    try (Stream<Path> folders = Files.list(Path.of("src/main/java/dev/faultline/engine"))) {
      return folders
          .filter(Files::isDirectory)
          .map(folder -> folder.getFileName().toString())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
