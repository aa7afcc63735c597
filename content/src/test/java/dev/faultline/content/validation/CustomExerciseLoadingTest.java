package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentException;
import dev.faultline.content.ContentFolder;
import dev.faultline.content.ContentFolders;
import dev.faultline.content.ContentLoader;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.CourseContent;
import dev.faultline.content.ExerciseLoader;
import dev.faultline.content.model.AuthorDemoStrategy;
import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.model.CustomExercise;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.model.LessonBlock;
import dev.faultline.content.model.PlayableWrongStrategy;
import dev.faultline.diagram.SequenceDiagram;
import dev.faultline.diagram.timeline.BoardLayout;
import dev.faultline.diagram.timeline.StateTimeline;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.process.ChildProcessException;
import dev.faultline.grader.verify.Dialect;
import dev.faultline.sim.Engines;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class CustomExerciseLoadingTest {
  private static final Path SAMPLE = Path.of("../grader/judge/src/test/resources/custom/counter");
  private static final List<String> SOURCES =
      List.of("Spec.java", "Reference.java", "api/Counter.java");
  private static final String GAME = ContentFolder.LESSON + "game/";
  private static final String SPEC = GAME + "Spec.java";
  private static final String ID = "first/game";
  private static final String ENGINE = CustomExercise.engineName(ID, Dialect.STRATEGY);
  private static final String YAML =
      """
      interface: Counter
      class: MyCounter
      title: { zh: 计数器, en: Counter }
      task: { zh: 计数。, en: Count. }
      steps: 100000
      reveal: trace
      texts:
        family.lossy: { zh: 丢包, en: Lost messages }
      stages:
        - title: { zh: 开始, en: Begin }
          families:
            - { id: lossy, visible: 3, hidden: 0, points: 10 }
            - { id: storm, adversary: 25000, points: 10 }
      wrong: { Forgets: counted-once }
      right: [Slow]
      """;
  private static final String TEXT =
      """
      :::sandbox engine=./game preset=calm

      :::trace calm "Three additions"
      run: engine=./game preset=calm
      expects: 3 × complete
      :::

      :::exercise game
      """;

  private final ContentFolder folder;

  CustomExerciseLoadingTest(@TempDir Path root) throws IOException {
    folder = new ContentFolder(root).texts(TEXT).write(ContentFolder.EXERCISE, YAML);
    String texts =
        Stream.of(
                "family.crashes",
                "family.no-faults",
                "preset.calm",
                "preset.calm.about",
                "property.answered",
                "property.answered.about",
                "property.counted-once",
                "property.counted-once.about",
                "role.client",
                "role.server")
            .map(key -> "  " + key + ": { zh: 文字, en: Text }\n")
            .collect(Collectors.joining());
    folder.replace(ContentFolder.EXERCISE, "texts:\n", "texts:\n" + texts);
    for (String name : SOURCES) {
      folder.write(GAME + name, Files.readString(SAMPLE.resolve(name)));
    }
    for (String name : List.of("Starter", "wrong/Forgets", "right/Slow")) {
      folder.write(GAME + name + ".java", "class MyCounter {}");
    }
  }

  @Test
  void panelsAndFiguresUseTheExercisesEngineAndReference() {
    CourseCatalogue catalogue = folder.load();

    Lesson lesson = catalogue.lessons().getFirst();
    LessonBlock.Trace trace = lesson.traces(Language.EN).getFirst();
    assertThat(lesson.text(Language.EN).blocks())
        .contains(new LessonBlock.SandboxPlaceholder(ENGINE, "calm"));
    assertThat(trace.strategyOf(trace.figure().runs().getFirst().inputs()))
        .isEqualTo(catalogue.demoStrategy(ID))
        .hasValueSatisfying(it -> assertThat(it.spec().custom()).isPresent());
    assertThat(catalogue.customExercise(ENGINE)).contains(exercise());
    assertThat(PlayableWrongStrategy.of(lesson).getFirst().strategy().spec().custom()).isPresent();
    assertThat(SentenceRenderer.of(ENGINE, Locale.CHINESE).text("family.lossy")).isEqualTo("丢包");
  }

  @Test
  void faultsThatNeverOccurAreErrorsAndSizesAreWarnings() throws InterruptedException {
    folder.replace(SPEC, "scenario(\"lossy\")", "scenario(\"lossy\").operations(0)");
    folder.replace(ContentFolder.EXERCISE, "steps: 100000", "steps: 10000");

    List<ContentProblem> warnings = PagePromises.warnings(exercise(), GAME, Judges.shared()::open);

    assertThat(warnings).allMatch(ContentProblem::isWarning);
    assertThat(warnings)
        .map(it -> it.message(Language.EN))
        .anyMatch(it -> it.contains("tries 300 requests"));
    assertThat(PagePromises.missingFaults(exercise(), Judges.shared()::open))
        .map(it -> it.message(Locale.ENGLISH))
        .anyMatch(it -> it.contains("'lossy' permits the fault 'loss'"))
        .noneMatch(it -> it.contains("'crashes'"));
    assertThat(warnings).map(it -> it.message(Language.ZH)).anyMatch(it -> it.contains("300 个请求"));
  }

  @Test
  void topologyAndNodeNamesReachThePanelAndKeepTheVersion() {
    ExerciseSpec before = exercise().spec();

    folder.replace(
        ContentFolder.EXERCISE,
        "texts:\n",
        """
        topology:
          tiers: [client, server]
          kinds: { client: Phone }
          groups:
            - { boundary: zone, nodes: "client1, client2", label: { zh: 家, en: "Ann's {home}" } }
        texts:
          node.client: { zh: 手机, en: Phone }
        """);

    assertThat(exercise().spec()).isEqualTo(before);
    List<String> nodes = List.of("server", "client1", "client2");
    TraceEvent start = new TraceEvent(0, TraceEvent.Kind.START, 0, -1, -1, "", "");
    Trace trace = new Trace(Trace.FORMAT, ENGINE, 1, "node", "calm", nodes, List.of(start), 0);
    StateTimeline timeline = SequenceDiagram.of(trace, -1, Locale.ENGLISH).stateTimeline(0);
    assertThat(timeline.nodes())
        .extracting(StateTimeline.Node::name)
        .containsExactly("server", "Phone 1", "Phone 2");
    assertThat(timeline.layout().tiers().getFirst().nodes()).containsExactly(1, 2);
    assertThat(timeline.layout().kinds()).containsExactly("service", "phone", "phone");
    assertThat(timeline.layout().groups())
        .containsExactly(new BoardLayout.Group("zone", "Ann's {home}", List.of(1, 2)));
    assertThat(
            SentenceRenderer.of(trace, Locale.CHINESE)
                .argument("client2, client1 /client1 x=client1"))
        .isEqualTo("手机 2, 手机 1 /client1 x=client1");
  }

  @Test
  void topologyWithAnUnknownNodeOrKindIsRefused() {
    folder.replace(
        ContentFolder.EXERCISE,
        "texts:\n",
        "topology:\n  tiers: [client3]\n  kinds: { server: cloud }\ntexts:\n");

    assertThat(folder.problems())
        .extracting(it -> it.line() + " " + it.error().key())
        .containsExactly("8 custom.topology.node", "9 custom.topology.value");
  }

  @Test
  void lineEndingsAndByteOrderMarksKeepTheVersion() {
    ExerciseSpec before = exercise().spec();

    SOURCES.forEach(
        it -> folder.write(GAME + it, "\uFEFF" + folder.read(GAME + it).replace("\n", "\r\n")));

    assertThat(
            ExerciseLoader.withoutProse(ContentFolders.only(folder.root), ID).map(Exercise::spec))
        .contains(before);
  }

  @Test
  void invalidContentDoesNotReplaceTheRegisteredEngine() {
    folder.load();

    folder
        .replace(ContentFolder.EXERCISE, "Lost messages", "Edited")
        .replace(ContentFolder.EXERCISE, "id: lossy", "id: nothing");

    assertThat(folder.problems())
        .extracting(it -> it.error().key())
        .containsExactly("family.unknown");
    assertThat(SentenceRenderer.of(ENGINE, Locale.ENGLISH).text("family.lossy"))
        .isEqualTo("Lost messages");
  }

  @Test
  void internalEngineNamesAreRefused() {
    folder.load();

    folder.texts(TEXT.replace("./game", ENGINE));

    assertThat(folder.problems())
        .extracting(it -> it.error().key())
        .hasSize(4)
        .containsOnly("engine.custom");
  }

  @Test
  void specErrorIsReportedOnceAtItsLine() {
    int line = folder.read(SPEC).lines().map(String::strip).toList().indexOf("// DEFINE") + 1;
    folder.replace(SPEC, "// DEFINE", "exercise.scenario(\"long\").operations(99999);");

    assertThat(folder.problems())
        .singleElement()
        .satisfies(it -> {
          assertThat(it.location()).endsWith(SPEC + ":" + line);
          assertThat(it.message(Language.EN)).contains("999").doesNotContainPattern("\\p{IsHan}");
          assertThat(it.message(Language.ZH)).contains("999");
          assertThat(it.isTransient()).isFalse();
        });
  }

  @Test
  void processFailureIsRetriedAndAnEditChangesTheVersion() throws ContentException {
    ContentLoader loader = ContentLoader.open(ContentFolders.only(folder.root));
    Exercise before = exercise();
    folder.replace(SPEC, "// DEFINE", "// " + UUID.randomUUID());

    loader.useDescriber(_ -> {
      throw new ChildProcessException(ChildProcessException.Kind.DIED, "killed");
    });
    pollUntilReloaded(loader);
    assertThat(loader.problems()).singleElement().matches(ContentProblem::isTransient);

    loader.useDescriber(_ -> before.custom().orElseThrow().description());
    pollUntilReloaded(loader);
    ExerciseSpec after = loader.catalogue().exercise(ID).orElseThrow().spec();
    assertThat(after.version()).isNotEqualTo(before.spec().version());
    assertThat(Engines.named(ENGINE).version()).isEqualTo(after.engineVersion());
  }

  @Test
  void courseGetsItsOwnEngineFromTheCachedDescription() {
    folder.load();
    ContentNamespace namespace = ContentNamespace.published(UUID.randomUUID());
    CourseCatalogue site = CourseContent.empty(List.of()).catalogue();

    CourseContent course =
        CourseContent.read(
            folder.root,
            site,
            namespace,
            _ -> {
              throw new AssertionError("described again");
            });

    String engine = namespace.qualify(ENGINE);
    assertThat(site.withCourses((_, _) -> Optional.of(course.catalogue())).customExercise(engine))
        .isPresent();
    assertThat(Engines.named(engine).preset("calm")).isPresent();
  }

  @Test
  void placeholderCaptionsAndUntestedPropertiesAreWarnings() {
    folder.texts(TEXT.replace("Three additions", "Replace this caption with what the run shows."));

    assertThat(folder.load().warnings())
        .extracting(it -> it.error().key())
        .containsOnly("trace.placeholder");
    assertThat(ExerciseStrictness.untestedProperties(exercise(), "game"))
        .singleElement()
        .asString()
        .contains("warning", "'answered'");
  }

  @Test
  void leftoverLabelsAreOneWarning() {
    folder.replace(
        ContentFolder.EXERCISE,
        "texts:\n",
        "texts:\n  family.a: { zh: 甲, en: A }\n  role.b: { zh: 乙, en: B }\n");

    assertThat(folder.load().warnings())
        .singleElement()
        .satisfies(it -> assertThat(it.message(Language.EN)).endsWith(": family.a, role.b"));
  }

  @Test
  void onlyWhatRunsTheReferenceDisclosesIt() {
    assertThat(ReferenceDisclosure.warnings(folder.load(), exercise()))
        .allMatch(it -> it.file().equals(ContentFolder.EXERCISE))
        .extracting(it -> it.error().key())
        .containsExactly("disclosure.panel", "disclosure.figure");

    String strategy = ContentFolder.LESSON + "runs/Forgets.java";
    folder.write(strategy, "class Forgets {}");
    folder.texts(
        TEXT.replaceFirst(":::sandbox.*", "")
            .replace("preset=calm", "preset=calm strategy=Forgets"));
    assertThat(ReferenceDisclosure.warnings(folder.load(), exercise())).isEmpty();

    folder.write(strategy, folder.read(GAME + "Reference.java").replace("MyCounter", "Forgets"));
    assertThat(ReferenceDisclosure.warnings(folder.load(), exercise())).hasSize(1);
  }

  @Test
  void figureRunsAWrongSolutionByName() {
    folder.texts(
        TEXT.replace("preset=calm\n", "preset=calm strategy=Forgets\n")
            .replaceFirst(":::sandbox.*", ""));

    LessonBlock.Trace trace =
        folder.load().lesson("first").orElseThrow().traces(Language.EN).getFirst();

    AuthorDemoStrategy strategy =
        trace.strategyOf(trace.figure().runs().getFirst().inputs()).orElseThrow();
    assertThat(strategy.source()).isEqualTo(exercise().wrong().getFirst().source());
    assertThat(strategy.spec().className()).isEqualTo("MyCounter");
  }

  private Exercise exercise() {
    return folder.load().exercise(ID).orElseThrow();
  }

  private static void pollUntilReloaded(ContentLoader loader) {
    assertThat(IntStream.range(0, 100).anyMatch(_ -> loader.poll())).isTrue();
  }
}
