package dev.faultline.learning.exercise.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.WrongStrategy;
import dev.faultline.custom.api.RoleFactory;
import dev.faultline.grader.SourceFile;
import dev.faultline.learning.access.MilestoneChain;
import dev.faultline.sim.Engines;
import dev.faultline.tidy.Shipped;
import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What an exercise's Maven project holds, and what it must not.
@Tag("slow")
class ExerciseMavenProjectTest {

  static Stream<Exercise> exercises() {
    return Shipped.catalogue().exercises().stream().filter(Exercise::isDownloadable);
  }

  @Test
  void zipEntriesStayInProjectFolder() {
    for (String name : project(Language.EN).files().keySet()) {
      assertThat(name).startsWith(ProjectZip.ROOT).doesNotContain("..", "\\", ":", "//");
    }
  }

  @Test
  void nothingPointsToThisMachineOrToARegistry() {
    for (Language language : Language.values()) {
      texts(project(language))
          .forEach((path, text) ->
              assertThat(text.replaceAll("https?://(maven\\.apache|www\\.w3)\\.org/\\S*", ""))
                  .as(path)
                  .doesNotContain("http:", "https:", System.getProperty("user.home"), "127.0.0.1")
                  .doesNotContain(Tree.root().toString()));
    }
  }

  @Test
  void readmeShowsTheTaskAsMarkdown() {
    assertThat(project(Language.EN).text("README.md"))
        .contains("`MyAcceptor implements Acceptor`", "\n### 1. ")
        .doesNotContain("</");
  }

  @Test
  void usesUnixLineEndings() {
    texts(project(Language.ZH))
        .forEach((path, text) -> assertThat(text).as(path).doesNotContain("\r"));
  }

  @ParameterizedTest
  @MethodSource("exercises")
  @Tag("integration")
  void containsNoSolutions(Exercise shipped) {
    // A milestone's solution contains the public starters of the earlier ones.
    String starters =
        new MilestoneChain(Shipped.catalogue())
            .earlier(shipped).stream()
                .map(Exercise::starter)
                .collect(Collectors.joining("\n", shipped.starter(), ""));
    List<String> solutionLines =
        Stream.of(
                Stream.of(shipped.reference()),
                shipped.right().stream(),
                shipped.wrong().stream().map(WrongStrategy::source))
            .flatMap(sources -> sources)
            .flatMap(source -> distinctiveLines(source, starters))
            .toList();

    assertThat(solutionLines).hasSizeGreaterThan(20);
    Set<String> distinct = Set.copyOf(solutionLines);
    texts(ProjectZip.starter(shipped.id(), Language.EN))
        .forEach((path, text) -> assertThat(text).as(path).doesNotContain(distinct));
  }

  /// An editor shows what implements an interface. One side of two-phase commit cannot run without
  /// the other, so its project contains the other side.
  @ParameterizedTest
  @MethodSource("exercises")
  @Tag("integration")
  void noClassImplementsTheLearnersInterface(Exercise shipped) {
    String otherSide =
        Map.of("coordinator", "Participant", "participant", "Coordinator")
            .getOrDefault(shipped.spec().role(), "");
    List<String> strategyTypes =
        Engines.named(shipped.spec().engine()).roles().stream()
            .filter(role -> !role.strategyType().getSimpleName().equals(otherSide))
            .map(role -> role.strategyType().getName().replace('.', '/'))
            .toList();
    String roleFactory = RoleFactory.class.getName().replace('.', '/');
    int classes = 0;
    for (Map.Entry<String, byte[]> file :
        ProjectZip.starter(shipped.id(), Language.EN).files().entrySet()) {
      if (file.getKey().endsWith(".class")) {
        classes++;
        var parsed = ClassFile.of().parse(file.getValue());
        if (parsed.thisClass().asInternalName().equals(roleFactory)) {
          // It extends Node, and is a learner's interface itself.
          assertThat(parsed.methods()).allMatch(method -> method.code().isEmpty());
          continue;
        }
        assertThat(parsed.interfaces())
            .as(file.getKey())
            .extracting(type -> type.asInternalName())
            .doesNotContainAnyElementsOf(strategyTypes)
            .doesNotContain(roleFactory);
      }
    }
    assertThat(strategyTypes).isNotEmpty();
    assertThat(classes).isGreaterThan(50);
  }

  @Test
  void apiComesWithItsSourcesAndNothingElse() {
    List<String> names =
        project(Language.EN).files().keySet().stream()
            .filter(name -> name.contains("-sources.jar!"))
            .map(name -> name.substring(name.indexOf('!') + 1))
            .toList();

    assertThat(names)
        .contains(
            "dev/faultline/api/Context.java", "dev/faultline/engine/consensus/api/Acceptor.java")
        .allMatch(name -> name.matches("dev/faultline/(engine/consensus/)?api/\\w[\\w-]*\\.java"));
  }

  @Test
  void versionsMatchTheRootPom() throws IOException {
    String rootPom = Files.readString(Tree.root().resolve("pom.xml"));
    String projectPom = withoutSpace(project(Language.EN).text("pom.xml"));

    assertThat(projectPom)
        .contains(plugin(rootPom, "maven-resources-plugin"))
        .contains(plugin(rootPom, "maven-compiler-plugin"))
        .contains(plugin(rootPom, "maven-surefire-plugin"))
        .contains(
            "<version>" + between(rootPom, "<junit.version>", "</junit.version>") + "</version>")
        .contains(element(rootPom, "maven.compiler.release"));
  }

  private static ProjectZip project(Language language) {
    return ProjectZip.starter("paxos/acceptor", language);
  }

  private static Map<String, String> texts(ProjectZip project) {
    Map<String, String> texts = new TreeMap<>();
    project
        .files()
        .forEach((path, content) -> {
          if (!path.endsWith(".jar") && !path.endsWith(".class")) {
            texts.put(path, new String(content, StandardCharsets.UTF_8));
          }
        });
    return texts;
  }

  /// Long lines that are not in the starter.
  private static Stream<String> distinctiveLines(SourceFile source, String starter) {
    return source
        .text()
        .lines()
        .map(String::strip)
        .filter(line -> line.length() > 35 && !line.startsWith("import"))
        // A custom exercise's spec may override the same callbacks.
        .filter(
            line -> !(line.startsWith("public void ") && line.endsWith("NodeContext context) {")))
        // A helper class may repeat a signature of the interface Node.
        .filter(line -> !line.equals("void onTimer(Payload tag, NodeContext context) {"))
        .filter(line ->
            !line.equals("void onMessage(NodeId from, Payload message, NodeContext context) {"))
        .filter(line -> !starter.contains(line));
  }

  /// The plugin's id and version, without whitespace.
  private static String plugin(String pom, String artifact) {
    String name = "<artifactId>" + artifact + "</artifactId>";
    return name + between(withoutSpace(pom), name, "</version>");
  }

  private static String withoutSpace(String text) {
    return text.replaceAll(">\\s+<", "><");
  }

  private static String element(String pom, String name) {
    return "<" + name + ">" + between(pom, "<" + name + ">", "<");
  }

  private static String between(String text, String before, String after) {
    int start = text.indexOf(before) + before.length();
    return text.substring(start, text.indexOf(after, start));
  }
}
