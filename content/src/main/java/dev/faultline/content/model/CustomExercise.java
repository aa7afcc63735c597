package dev.faultline.content.model;

import dev.faultline.custom.CustomEngine;
import dev.faultline.custom.SpecDescription;
import dev.faultline.custom.view.ViewDefinition;
import dev.faultline.grader.CustomSources;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.hash.Sha256;
import dev.faultline.grader.verify.Dialect;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What a custom exercise has in place of a built-in engine.
///
/// @param texts the author's plain texts, by [CustomEngine#TEXT_KEY]
/// @param viewFiles the own and inherited files of `view`; not part of the version
/// @param isDownloadable whether learners are offered the project, which contains the spec
/// @param follows the id of its predecessor, which the catalogue lacks while that lesson has errors
/// @param commands `Commands.java`, for the downloaded project; not part of the version
/// @param exampleTest `ScenarioTest.java`, likewise
/// @param paths see [Exercise#pathOf]
public record CustomExercise(
    String engineName,
    CustomSources sources,
    SpecDescription description,
    Map<String, BilingualText> texts,
    ViewDefinition view,
    List<SourceFile> viewFiles,
    boolean isDownloadable,
    Optional<String> follows,
    Optional<SourceFile> commands,
    Optional<SourceFile> exampleTest,
    Map<String, String> paths) {
  /// Precedes the name of a custom exercise where its lesson names an engine.
  public static final String LOCAL_PREFIX = "./";

  private static final int NAME_DIGITS = 12;

  public CustomExercise {
    texts = Map.copyOf(texts);
    paths = Map.copyOf(paths);
    viewFiles = List.copyOf(viewFiles);
  }

  /// The engine name of an exercise. It has the same namespace, and does not change with edits.
  public static String engineName(String exerciseId, Dialect dialect) {
    String name =
        dialect.customEnginePrefix()
            + Sha256.hex(ContentNamespace.local(exerciseId)).substring(0, NAME_DIGITS);
    return ContentNamespace.of(exerciseId).map(it -> it.qualify(name)).orElse(name);
  }

  /// The engine of exactly this version, whichever one is registered under its name.
  public CustomEngine engine() {
    Map<String, String> zh = textsIn(Language.ZH);
    Map<String, String> en = textsIn(Language.EN);
    return new CustomEngine(
        engineName,
        sources.engineVersion(),
        description,
        locale -> locale.getLanguage().equals(Language.ZH.code()) ? zh : en,
        view);
  }

  private Map<String, String> textsIn(Language language) {
    return texts.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().in(language)));
  }
}
