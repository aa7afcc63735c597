package dev.faultline.teaching.scaffold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.validation.ExerciseStrictness;
import dev.faultline.content.validation.ExerciseValidationReport;
import dev.faultline.content.validation.ExerciseValidator;
import dev.faultline.content.validation.FastExerciseValidator;
import dev.faultline.content.validation.ValidationListener;
import dev.faultline.grader.Judge;
import dev.faultline.grader.JudgeOptions;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.testing.Shard;
import dev.faultline.tidy.Tree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class CustomExerciseTemplateTest {
  private static final Path HOME = Tree.root();
  private static final int SECRETS = Integer.getInteger("faultline.secrets", 3);

  /// Below the full tier these are only loaded, which compiles their specs and references.
  private static final Set<String> GRADED_IN_FULL_TIER =
      Set.of("mapreduce", "snapshot", "swim", "or-set");

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void includesEveryFileOfItsFolder(CustomExerciseTemplate template) throws Exception {
    Path source = HOME.resolve("backend/src/main/resources/scaffold/custom/" + template.id());

    try (Stream<Path> files = Files.walk(source)) {
      assertThat(template.files("lab").keySet())
          .map(path -> source.resolve(path + ".template"))
          .hasSameElementsAs(files.filter(Files::isRegularFile).toList());
    }
  }

  @ParameterizedTest
  @EnumSource
  void specAndStarterAreShort(CustomExerciseTemplate template) {
    Map<String, String> files = template.files("lab");

    assertThat(files.getOrDefault("Spec.java", "").lines()).hasSizeBetween(1, 120);
    assertThat(files.getOrDefault("Starter.java", "").lines()).hasSizeBetween(1, 40);
  }

  @ParameterizedTest
  @EnumSource
  void isNamedInTheHelpAndInTheBrowser(CustomExerciseTemplate template) throws Exception {
    assertThat(Files.readString(HOME.resolve("docs/commands.txt"))).contains(" " + template.id());
    for (String language : List.of("en", "zh")) {
      Path labels =
          HOME.resolve("frontend/src/main/resources/i18n/authoring_" + language + ".properties");
      assertThat(Files.readString(labels)).contains("authoring.template." + template.id() + "=");
    }
  }

  @Test
  void successorKeepsTheTaskButNotWhatItInherits() {
    String yaml =
        "follows: a/x\r\n# Labels\r\ntexts:\r\n# One\r\n  a: b\r\n# Task\r\ntask: See [it](#b)";

    assertThat(SuccessorScaffold.yaml(yaml, "b/x"))
        .isEqualTo("follows: b/x\n# Task\ntask: See [it](lesson:b#b)\n");
  }

  @Test
  @Tag("integration")
  void everyTemplatePassesTheFastCheck() throws Exception {
    try (Judge judge = Judge.start(JudgeOptions.oneAtATime())) {
      for (CustomExerciseTemplate template : templatesOfThisShard().toList()) {
        Exercise exercise = scaffold(template);
        if (GRADED_IN_FULL_TIER.contains(template.id())
            && System.getProperty("faultline.full") == null) {
          continue;
        }
        if (template == CustomExerciseTemplate.BYZANTINE) {
          assertIgnoringTheLiarFails(exercise, judge);
        }
        assertValid(
            template,
            FastExerciseValidator.check(
                exercise,
                judge,
                ExerciseValidator.fixedSecrets(1).getFirst(),
                ValidationListener.NONE));
      }
    }
  }

  /// This model-written solution trusts every node of the kind `general`.
  private static void assertIgnoringTheLiarFails(Exercise exercise, Judge judge) throws Exception {
    String source =
        Files.readString(HOME.resolve("backend/src/test/resources/labs/IgnoresLiar.java"));
    Submission submission =
        new Submission(
            exercise.spec(),
            List.of(new SourceFile("MyBracha.java", source)),
            Submission.Mode.SUBMIT);

    Verdict verdict = judge.gradeUnder(ExerciseValidator.fixedSecrets(1), submission).getFirst();

    assertThat(verdict.firstFailure().orElseThrow().id()).isEqualTo("liar");
    assertThat(verdict.says().note().orElseThrow().key()).isEqualTo("custom.byzantine");
  }

  static Stream<CustomExerciseTemplate> templatesOfThisShard() {
    return Shard.CURRENT.select(List.of(CustomExerciseTemplate.values())).stream();
  }

  @ParameterizedTest
  @MethodSource("templatesOfThisShard")
  @Tag("full")
  void passesValidationUnderSeveralSecrets(CustomExerciseTemplate template) throws Exception {
    Exercise exercise = scaffold(template);

    try (Judge judge = Judge.start(JudgeOptions.defaults().withCompilers(1))) {
      assertValid(
          template,
          new ExerciseValidator().check(exercise, judge, ExerciseValidator.fixedSecrets(SECRETS)));
    }
  }

  private Exercise scaffold(CustomExerciseTemplate template) throws Exception {
    Path content = Files.createDirectory(folder.resolve(template.id()));
    new LessonScaffold(content, Optional.of(HOME.resolve("content")))
        .of("course/week-one", new LessonScaffold.Titles(Optional.empty(), Optional.empty()))
        .write();
    template.scaffold("week-one/lab", content, HOME).write();
    CourseCatalogue catalogue = CourseCatalogue.load(content);
    Exercise exercise = catalogue.exercises().getFirst();

    assertThat(catalogue.warnings()).isEmpty();
    assertThat(ExerciseStrictness.untestedProperties(exercise, "")).isEmpty();
    return exercise;
  }

  private static void assertValid(
      CustomExerciseTemplate template, ExerciseValidationReport report) {
    assertThat(report.rows()).filteredOn(row -> !row.ok()).as(template.id()).isEmpty();
    assertThat(report.ok()).as(template.id()).isTrue();
  }
}
