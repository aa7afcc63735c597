package dev.faultline.content.validation;

import dev.faultline.content.model.Exercise;
import dev.faultline.grader.SourceFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The zip files of model-written strategies that have one label, such as `paxos-node-wrong.zip`.
/// The tests and the benchmark `catch-rate` read them; see `content/src/test/README.md`.
///
/// @param folder has at most one such file for each exercise
public record StrategyArchives(Path folder, Label label) {

  /// Whether the model wrote a strategy to be correct, or to have a bug.
  public enum Label {
    RIGHT,
    WRONG
  }

  /// The zip file of `exercise`, which need not exist.
  public Path fileOf(Exercise exercise) {
    return folder.resolve(
        "%s-%s.zip"
            .formatted(exercise.id().replace('/', '-'), label.name().toLowerCase(Locale.ROOT)));
  }

  /// The strategies of `exercise`, sorted by name; empty if it has no zip file.
  ///
  /// @throws IllegalStateException if its zip file is empty
  public List<SourceFile> strategiesOf(Exercise exercise) {
    Path file = fileOf(exercise);
    if (!Files.exists(file)) {
      return List.of();
    }
    List<SourceFile> strategies = new ArrayList<>();
    try (FileSystem zip = FileSystems.newFileSystem(file);
        Stream<Path> entries = Files.list(zip.getPath("/"))) {
      for (Path entry : entries.sorted().toList()) {
        strategies.add(new SourceFile(entry.getFileName().toString(), Files.readString(entry)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (strategies.isEmpty()) {
      throw new IllegalStateException(file + " has no strategies; add some, or delete it");
    }
    return List.copyOf(strategies);
  }
}
