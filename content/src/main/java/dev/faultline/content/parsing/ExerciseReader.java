package dev.faultline.content.parsing;

import dev.faultline.content.model.BilingualText;
import dev.faultline.content.model.CommentTranslations;
import dev.faultline.content.model.CustomExercise;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.ExerciseVersionHash;
import dev.faultline.content.parsing.source.FileProblemCollector;
import dev.faultline.content.parsing.source.YamlMapping;
import dev.faultline.content.parsing.source.YamlScalar;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.ScenarioFamilySpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads a coding exercise.
public final class ExerciseReader {

  private static final List<String> KEYS =
      List.of(
          "kind",
          "class",
          "title",
          "difficulty",
          "task",
          "steps",
          "reveal",
          "stages",
          "hints",
          "solutions",
          CommentTranslationReader.KEY,
          "wrong",
          "right",
          "same");

  private final ExerciseFolder folder;
  private final FileProblemCollector problems;

  public ExerciseReader(ExerciseFolder folder) {
    this.folder = folder;
    this.problems = folder.problems();
  }

  /// Parses `file`; reports problems and returns empty if any part is invalid.
  public Optional<Exercise> read(YamlMapping file) {
    int firstProblem = problems.all().size();
    long before = problems.errorCount();
    try {
      return ExerciseChain.read(folder, file)
          .filter(_ -> problems.errorCount() == before)
          .flatMap(chain -> read(file, chain));
    } finally {
      ExerciseChain.relocateProblems(folder, file, firstProblem);
    }
  }

  private Optional<Exercise> read(YamlMapping file, ExerciseChain chain) {
    boolean isCustom = CustomExerciseReader.isCustom(file, folder);
    Stream<String> engineKeys =
        isCustom
            ? Stream.of(
                "interface",
                "engine",
                ExerciseChain.KEY,
                InheritedFamilyReader.KEY,
                "download",
                "texts",
                "topology")
            : Stream.of("engine", "role");
    file.allowOnly(Stream.concat(engineKeys, KEYS.stream()).toArray(String[]::new));
    long before = problems.errorCount();
    CommonExerciseFields common =
        isCustom
            ? CommonExerciseFields.readCustom(file, chain)
            : CommonExerciseFields.read(file, folder, new LessonCustomExercises(List.of()));
    List<BilingualText> hints = folder.hints(file);
    Optional<ExerciseSpec.Reveal> reveal = reveal(file);
    StrategySourceReader strategies = new StrategySourceReader(chain);
    strategies.read(file, common);
    ExerciseStageReader stages = new ExerciseStageReader(folder, common, strategies);
    stages.read(file);
    List<ScenarioFamilySpec> inherited =
        InheritedFamilyReader.read(chain, common, stages.families());
    CommentTranslationReader comments = new CommentTranslationReader(chain);
    CommentTranslations translations = comments.read();
    if (problems.errorCount() > before) {
      return Optional.empty();
    }
    // A missing field would have been reported as an error above.
    Exercise exercise =
        new Exercise(
            folder.id(),
            folder.lesson().id(),
            common.title().orElseThrow(),
            common.difficulty(),
            common.task().orElseThrow(),
            TaskMarkdownReader.read(folder, file),
            spec(common, stages.families(), inherited, reveal.orElseThrow()),
            stages.stages(),
            hints,
            strategies.starter().orElseThrow().text(),
            translations,
            strategies.reference().orElseThrow(),
            strategies.wrong(),
            strategies.right(),
            equivalentMutants(file),
            stages.offersSolutions(),
            common.custom());
    comments.warnOfUnused(exercise);
    return Optional.of(exercise);
  }

  private ExerciseSpec spec(
      CommonExerciseFields common,
      List<ScenarioFamilySpec> families,
      List<ScenarioFamilySpec> inherited,
      ExerciseSpec.Reveal reveal) {
    ExerciseSpec unversioned =
        new ExerciseSpec(
            folder.id(),
            "",
            common.engine().orElseThrow().name(),
            common.role().orElseThrow().id(),
            common.className().orElseThrow(),
            families,
            common.steps().orElseThrow(),
            reveal,
            common.custom().map(CustomExercise::sources),
            inherited);
    return ExerciseVersionHash.versioned(unversioned, common.engine().orElseThrow().version());
  }

  private static Map<String, String> equivalentMutants(YamlMapping file) {
    Map<String, String> reasons = new LinkedHashMap<>();
    if (!file.has("same")) {
      return reasons;
    }
    file.object("same")
        .ifPresent(mutants -> {
          for (String mutant : mutants.keys()) {
            mutants.text(mutant).ifPresent(why -> reasons.put(mutant, why.value()));
          }
        });
    return reasons;
  }

  private Optional<ExerciseSpec.Reveal> reveal(YamlMapping file) {
    Optional<YamlScalar> name = file.text("reveal");
    if (name.isEmpty()) {
      return Optional.empty();
    }
    for (ExerciseSpec.Reveal reveal : ExerciseSpec.Reveal.values()) {
      if (reveal.name().toLowerCase(Locale.ROOT).equals(name.get().value())) {
        return Optional.of(reveal);
      }
    }
    problems.at(name.get().line(), "exercise.reveal", name.get().value());
    return Optional.empty();
  }
}
