package dev.faultline.content;

import dev.faultline.content.markdown.JavaHighlighter;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.SourceFile;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the wrong strategy of a puzzle: a file, or an edit of the reference solution of an
/// exercise in the same lesson. It does not reach into other lessons, whose references may change
/// without notice.
final class PuzzleStrategyReader {

  static final String FILE = "Flawed.java";
  private static final String KEY = "flawed";

  private final ExerciseFolder folder;
  private final Map<String, Optional<Exercise>> written;
  private final FileProblemCollector problems;

  /// @param folder the puzzle's
  /// @param written the lesson's exercises that have a reference, by the names of their folders;
  ///   empty where one could not be read, which has been told
  PuzzleStrategyReader(ExerciseFolder folder, Map<String, Optional<Exercise>> written) {
    this.folder = folder;
    this.written = written;
    this.problems = folder.problems();
  }

  /// The strategy of the puzzle that `file` says; empty, with problems, where there is none.
  Optional<SourceFile> read(YamlMapping file, CommonExerciseFields head) {
    if (!file.has(KEY)) {
      return folder.strategies().source(FILE, problems, 1, head.className());
    }
    String unused = folder.path() + "/" + FILE;
    if (Files.exists(folder.root().resolve(unused))) {
      problems.in(unused).at(1, "flawed.twice");
    }
    return file.object(KEY).flatMap(flawed -> edited(flawed, head));
  }

  private Optional<SourceFile> edited(YamlMapping flawed, CommonExerciseFields head) {
    flawed.allowOnly("of", "edit");
    Optional<Exercise> exercise = flawed.text("of").flatMap(name -> exercise(name, head));
    Optional<YamlScalar> edit = flawed.text("edit");
    if (exercise.isEmpty() || edit.isEmpty()) {
      return Optional.empty();
    }
    folder.budget().addStrategy(exercise.get().reference().text(), problems);
    Optional<String> text =
        ReferenceSolutionPatch.apply(exercise.get().reference().text(), edit.get(), problems);
    if (text.isPresent()
        && head.className().isPresent()
        && !JavaHighlighter.declares(text.get(), head.className().get())) {
      problems.at(edit.get().line(), "strategy.class", head.className().get());
    }
    return text.map(it -> new SourceFile(FILE, it));
  }

  private Optional<Exercise> exercise(YamlScalar name, CommonExerciseFields head) {
    if (!written.containsKey(name.value())) {
      problems.at(name.line(), "flawed.of", name.value(), List.copyOf(written.keySet()));
      return Optional.empty();
    }
    Optional<Exercise> exercise = written.get(name.value());
    if (exercise.isPresent() && head.role().isPresent()) {
      ExerciseSpec spec = exercise.get().spec();
      String its = spec.engine() + "/" + spec.role();
      String asked = head.engine().orElseThrow().name() + "/" + head.role().get().id();
      if (!its.equals(asked)) {
        problems.at(name.line(), "flawed.role", name.value(), its, asked);
        return Optional.empty();
      }
    }
    return exercise;
  }
}
