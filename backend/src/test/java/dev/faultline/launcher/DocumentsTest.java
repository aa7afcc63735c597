package dev.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.custom.api.NodeContext;
import dev.faultline.custom.spec.AuditBuilder;
import dev.faultline.custom.spec.ExerciseBuilder;
import dev.faultline.custom.spec.Inputs;
import dev.faultline.custom.spec.ScenarioBuilder;
import dev.faultline.custom.spec.Script;
import dev.faultline.teaching.scaffold.CustomExerciseTemplate;
import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the documentation's links and translations.
class DocumentsTest {

  private static final Path ROOT = Tree.root();
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s]+)(?:#[^)]*)?\\)");
  private static final Pattern SECTION_LINK =
      Pattern.compile("\\]\\(((?:[^):#\\s]+\\.md)?)#([^)]+)\\)");
  private static final Pattern HEADING_TEXT = Pattern.compile("(?m)^#+ (.+)");
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`\n]*`");

  /// Captures the level of a heading.
  private static final Pattern HEADING = Pattern.compile("(?m)^(#+) ");

  /// Directives, commands, keys of exercises, classes of figures, files.
  private static final Pattern IDENTIFIER =
      Pattern.compile(
          "(:::[a-z]+|\\./faultline [a-z-]+|^[a-z]+:|--[a-z-]+|`(?:fig|msg|tok)-[a-z]+`"
              + "|[A-Za-z.]+\\.(?:java|yaml|json|secret))",
          Pattern.MULTILINE);

  static List<Path> documents() throws IOException {
    try (Stream<Path> topLevel = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
        Stream<Path> docker = Files.list(ROOT.resolve("docker"))) {
      return Stream.of(topLevel, docs, docker)
          .flatMap(paths -> paths)
          .filter(path -> path.toString().endsWith(".md"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("documents")
  void linksLeadToFilesThatExist(Path document) throws IOException {
    Matcher links = LINK.matcher(CODE.matcher(Files.readString(document)).replaceAll(""));

    assertThat(
            links
                .results()
                .map(link -> link.group(1))
                .filter(target -> !target.contains(":"))
                .filter(target -> !Files.exists(document.resolveSibling(target))))
        .as(ROOT.relativize(document).toString())
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("documents")
  void linksLeadToSectionsThatExist(Path document) throws IOException {
    Matcher links = SECTION_LINK.matcher(CODE.matcher(Files.readString(document)).replaceAll(""));

    while (links.find()) {
      Path target = links.group(1).isEmpty() ? document : document.resolveSibling(links.group(1));
      assertThat(anchors(target))
          .as("%s links to %s", ROOT.relativize(document), target.getFileName())
          .contains(links.group(2));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"custom-exercises.md", "custom-exercises.zh.md"})
  void customExerciseGuideShowsTheTemplateAndTheWholeApi(String guide) throws IOException {
    String text = Files.readString(ROOT.resolve("docs").resolve(guide));
    String reference =
        Files.readString(ROOT.resolve("docs").resolve(guide.replace("exercises", "reference")));
    Map<String, String> files = CustomExerciseTemplate.SERVICE.files("counter");

    assertThat(List.of("api/Counter.java", "Spec.java", "Reference.java"))
        .allMatch(it -> text.contains(Objects.requireNonNull(files.get(it))));
    assertThat(
            Stream.of(
                    AuditBuilder.class,
                    ExerciseBuilder.class,
                    Inputs.class,
                    ScenarioBuilder.class,
                    Script.class,
                    NodeContext.class)
                .flatMap(it -> Stream.of(it.getMethods())))
        .allMatch(it -> reference.contains(it.getName() + "("));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "accounts",
        "authoring",
        "authoring-tutorial",
        "cases",
        "course-lessons",
        "custom-exercises",
        "custom-reference",
        "exercise-reference",
        "grading-files",
        "lti",
        "quick-start",
        "spring-exercises"
      })
  void guideMatchesInBothLanguages(String guide) throws IOException {
    String english = Files.readString(ROOT.resolve("docs/" + guide + ".md"));
    String chinese = Files.readString(ROOT.resolve("docs/" + guide + ".zh.md"));

    assertThat(findAll(HEADING, chinese)).isEqualTo(findAll(HEADING, english));
    assertThat(new TreeSet<>(findAll(IDENTIFIER, chinese)))
        .isEqualTo(new TreeSet<>(findAll(IDENTIFIER, english)));
    assertThat(english).contains("(" + guide + ".zh.md)");
    assertThat(chinese).contains("(" + guide + ".md)");
  }

  /// The anchors that GitHub gives to the headings of `document`.
  private static List<String> anchors(Path document) throws IOException {
    return findAll(HEADING_TEXT, Files.readString(document)).stream()
        .map(it -> it.toLowerCase(Locale.ROOT).replaceAll("(?U)[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  private static List<String> findAll(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
