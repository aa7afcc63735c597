package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentFolder;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.CourseContent;
import dev.faultline.content.custom.OnDemandSpecDescriber;
import dev.faultline.content.model.BilingualText;
import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.CustomExercise;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.content.mutant.Mutant;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.grader.SourceBundle;
import dev.faultline.grader.SourceFile;
import dev.faultline.sim.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Solution folders, and exercises that follow one another.
@Tag("integration")
class ExerciseChainTest {
  private static final Path SAMPLE = Path.of("../grader/judge/src/test/resources/custom/counter");
  private static final String A = "lessons/part/a/db/";
  private static final String B = "lessons/part/b/db/";
  private static final String C = "lessons/part/c/db/";
  private static final String YAML =
      """
      interface: Counter
      class: MyCounter
      title: { en: Counter }
      task: { en: Count. }
      steps: 100000
      reveal: trace
      stages:
        - title: { en: Begin }
          families: [{ id: lossy, visible: 3, hidden: 0, points: 10 }]
      wrong:
        Forgets: { breaks: counted-once, edit: "- context.disk().sync();" }
      right: [Other]
      """;
  private static final String LOG = "class Log {\n  boolean isOpen = true;\n}\n";
  private static final OnDemandSpecDescriber DESCRIBER = new OnDemandSpecDescriber();

  private final ContentNamespace namespace = ContentNamespace.published(UUID.randomUUID());
  private final Path root;
  private final CourseCatalogue site;

  ExerciseChainTest(@TempDir Path root, @TempDir Path builtIn) throws IOException {
    this.root = root;
    site = new ContentFolder(builtIn).load();
    write(
        "outline.yaml",
        "parts:\n  - { id: part, en: Part, lessons: [{ id: a, en: A }, { id: b, en: B }, { id: c, en: C }] }");
    for (String folder : List.of(A, B, C)) {
      write(folder.replace("db/", "lesson.en.md"), "# Title\n\nText.\n\n:::exercise db\n");
    }
    write(
        A + "exercise.yaml",
        YAML
            + "solutions: false\ntopology: { ring: client }\ntexts: { family.lossy: { en: Lossy }, role.client: { en: Old } }");
    write(B + "exercise.yaml", "follows: a/db\nsolutions: false\n" + YAML);
    write(C + "exercise.yaml", "follows: b/db\ntexts: { role.client: { en: New } }\n" + YAML);
    write(A + "api/Counter.java", Files.readString(SAMPLE.resolve("api/Counter.java")));
    write(A + "Spec/Spec.java", Files.readString(SAMPLE.resolve("Spec.java")));
    write(A + "Spec/Log.java", LOG);
    write(A + "Reference.java", Files.readString(SAMPLE.resolve("Reference.java")));
    write(A + "Starter.java", "class MyCounter {}");
    write(A + "right/Other.java", "class MyCounter {}");
    write(B + "Reference/Log.java", LOG);
  }

  @AfterAll
  static void closeDescriber() {
    DESCRIBER.close();
  }

  @Test
  void successorInheritsFromAllItsPredecessors() {
    Exercise last = exercise("c");
    CustomExercise custom = last.custom().orElseThrow();

    assertThat(custom.follows()).contains(exercise("b").id());
    assertThat(last.referenceStrategy().submission().files())
        .containsExactly(
            new SourceFile("MyCounter.java", exercise("a").reference().text()),
            new SourceFile("Log.java", LOG));
    assertThat(last.right()).isEqualTo(exercise("a").right());
    assertThat(custom.texts().values()).map(BilingualText::en).containsOnly("Lossy", "New");
    assertThat(custom.view().topology()).isNotEqualTo(Topology.EMPTY);
  }

  @Test
  void cumulativeExerciseInheritsTheFamiliesThatItsSpecStillHas() throws IOException {
    String lossy = "{ id: lossy, visible: 3, hidden: 0, points: 10 }";
    String more =
        "{ id: lossy, visible: 1, hidden: 4, points: 1 }, { id: crashes, visible: 0, hidden: 900, points: 1 },"
            + " { id: no-faults, visible: 1, hidden: 1, points: 1 }, { id: old, visible: 1, hidden: 1, points: 1 }";
    String spec = Files.readString(SAMPLE.resolve("Spec.java"));
    write(B + "exercise.yaml", "follows: a/db\n" + YAML.replace(lossy, more));
    write(B + "Spec/Spec.java", spec.replace("// DEFINE", "exercise.scenario(\"old\");"));
    write(C + "Spec/Spec.java", spec);
    String own =
        "{ id: no-faults, visible: 2, hidden: 0, points: 1 }, { id: storm, adversary: 25000, points: 1 }";
    write(C + "exercise.yaml", "follows: b/db\n" + YAML.replace(lossy, own));
    ExerciseSpec alone = exercise("c").spec();

    write(C + "exercise.yaml", "follows: b/db\ncumulative: true\n" + YAML.replace(lossy, own));

    assertThat(alone.inherited()).isEmpty();
    assertThat(exercise("c").spec().inherited())
        .containsExactly(
            new ScenarioFamilySpec("lossy", 0, 5, 0), new ScenarioFamilySpec("crashes", 0, 32, 0));
    assertThat(exercise("c").spec().version()).isNotEqualTo(alone.version());
  }

  @ParameterizedTest
  @CsvSource({"true, cumulative.no-fuzzer", "sometimes, cumulative.value"})
  void invalidCumulativeExerciseIsOneError(String value, String key) throws IOException {
    write(C + "exercise.yaml", "follows: b/db\ncumulative: " + value + "\n" + YAML);

    assertThat(read().problems()).map(it -> it.error().key()).containsExactly(key);
  }

  @Test
  void nearerFileReplacesAnInheritedOneAndAnEmptyFileRemovesIt() throws IOException {
    write(B + "right/Other/Log.java", LOG);
    write(B + "right/Other/Old.java", "class Old {}");
    write(C + "right/Other/Log.java", "class Log {}");
    write(C + "right/Other/Old.java", "\n");

    assertThat(SourceBundle.split(exercise("c").right().getFirst()))
        .map(SourceFile::text)
        .containsExactly("class MyCounter {}", "class Log {}");
  }

  @Test
  void newCommandsReachACachedSuccessorAndKeepItsVersion() throws IOException {
    Exercise before = exercise("c");

    write(A + "Commands.java", "class Commands {}");

    assertThat(exercise("c").custom().orElseThrow().commands()).isPresent();
    assertThat(exercise("c").spec()).isEqualTo(before.spec());
  }

  @Test
  void viewFilesAreInheritedByNameAndKeepTheVersion() throws IOException {
    Exercise before = exercise("c");

    write(A + "view/kept.yaml", "hide: kept");
    write(A + "view/removed.yaml", "hide: removed");
    write(A + "view/replaced.yaml", "hide: old");
    write(B + "view/removed.yaml", "");
    write(B + "view/replaced.yaml", "hide: new");

    assertThat(exercise("c").custom().orElseThrow().view().hidden()).containsExactly("kept", "new");
    assertThat(exercise("c").spec()).isEqualTo(before.spec());
  }

  @Test
  void editChangesOneFileAndAnAmbiguousOneNamesTheFiles() throws IOException {
    write(
        C + "exercise.yaml",
        "follows: b/db\n" + YAML.replace("context.disk().sync();", "boolean isOpen = true;"));
    assertThat(SourceBundle.split(exercise("c").wrong().getFirst().source()))
        .map(SourceFile::text)
        .containsExactly(exercise("a").reference().text(), "class Log {\n}\n");

    write(C + "exercise.yaml", "follows: b/db\n" + YAML.replace("context.disk().sync();", "}"));
    assertThat(read().problems())
        .singleElement()
        .asString()
        .contains("MyCounter.java:", "Log.java:3");
  }

  @Test
  void mutantsAreInTheExercisesOwnFilesIfItHasAny() {
    Mutant mutant = ExerciseStrictness.mutants(exercise("b")).getFirst();

    assertThat(mutant.file() + ":" + mutant.line()).isEqualTo("Reference/Log.java:2");
    assertThat(mutant.source().text())
        .isEqualTo(exercise("b").reference().text().replace("isOpen = true", "isOpen = false"));
    assertThat(ExerciseStrictness.mutants(exercise("c")))
        .map(Mutant::file)
        .map(exercise("c")::pathOf)
        .containsOnly("../../a/db/Reference.java", "../../b/db/Reference/Log.java");
  }

  @Test
  void laterExerciseWithSolutionsDisclosesAPrivateOne() {
    assertThat(ReferenceDisclosure.warnings(read().catalogue(), exercise("a")))
        .singleElement()
        .asString()
        .contains("'c/db'");
  }

  @Test
  void compileErrorNamesItsRealFileAndLeavesEarlierLessonsOpen() throws IOException {
    write(B + "Reference/Log.java", LOG.replace("true", "1"));

    assertThat(read().problems())
        .map(it -> it.file() + ":" + it.line())
        .containsExactly(B + "Reference/Log.java:2", C + "exercise.yaml:1");
    assertThat(read().problems().getLast().message(Language.EN))
        .contains(B + "Reference/Log.java:2", "boolean");
    assertThat(read().catalogue().lessons()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "b, MyCounter, follows.unknown",
    "b/../../a/db, MyCounter, follows.unknown",
    "first/game, MyCounter, follows.elsewhere",
    "c/db, MyCounter, follows.cycle",
    "b/db, Other, follows.class"
  })
  void invalidPredecessorIsOneError(String follows, String className, String key)
      throws IOException {
    write(C + "exercise.yaml", "follows: " + follows + "\n" + YAML.replace("MyCounter", className));

    assertThat(read().problems()).map(it -> it.error().key()).containsExactly(key);
  }

  @ParameterizedTest
  @CsvSource({
    "a/db/exercise.yaml, 'engine: toy', follows.not-custom",
    "b/db/Reference.java, class MyCounter {}, strategy.twice",
    "c/db/Reference/Log copy.java, class Log {}, strategy.file-name",
    "c/db/wrong/Lazy/Log.java, class Log {}, strategy.unlisted"
  })
  void invalidFileIsReported(String path, String text, String key) throws IOException {
    write("lessons/part/" + path, text);

    assertThat(read().problems()).map(it -> it.error().key()).contains(key);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"db/right/Other/Log.java", "db/Commands.java", "unfinished/Reference/Log.java"})
  void solutionFolderIsNoAttachment(String path) throws IOException {
    write("lessons/part/c/" + path, LOG);
    write("lessons/part/c/lesson.en.md", "# Title\n\n[File](" + path + ")\n\n:::exercise db\n");

    assertThat(read().problems()).map(it -> it.error().key()).contains("attachment.exercise");
  }

  private Exercise exercise(String lesson) {
    CourseContent content = read();
    assertThat(content.problems()).isEmpty();
    return content.catalogue().exercises().stream()
        .filter(it -> it.id().startsWith(lesson))
        .findFirst()
        .orElseThrow();
  }

  private CourseContent read() {
    return CourseContent.read(root, site, namespace, DESCRIBER);
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
  }
}
