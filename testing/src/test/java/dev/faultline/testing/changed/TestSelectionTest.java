package dev.faultline.testing.changed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestSelectionTest {

  private static final String SPRING = "import org.springframework.*;\n";
  private static final String WEB = "web/src/main/java/dev/faultline/";

  private static Project project;

  @BeforeAll
  static void compileProject(@TempDir Path root) throws IOException {
    SampleProject sample = new SampleProject(root);
    addLibraries(sample);
    addProduct(sample);
    addTests(sample);
    addClassesWithIndependentMethods(sample);
    sample.write("content/lessons/1-part/01-first/a/exercise.yaml", "engine: cache");
    sample.write("content/lessons/1-part/02-second/a/exercise.yaml", "follows: first/a");
    sample.write("content/lessons/1-part/03-third/a/exercise.yaml", "engine: cachet");
    project = sample.compile();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          core/src/main/java/dev/faultline/Limits.java | Limits Gradebook Routes Browser
          web/src/main/java/dev/faultline/Totals.java | Gradebook Routes Browser
          web/src/main/java/dev/faultline/Drafts.java | Export Routes
          web/src/main/java/dev/faultline/LoginFilter.java | Export Gradebook Routes Process
          web/src/main/java/dev/faultline/Csv.java | Download Routes
          web/src/main/java/dev/faultline/PageSize.java | Download Roster Routes
          web/src/main/java/dev/faultline/Main.java | Process
          web/src/test/java/dev/faultline/Learner.java | Export
          web/src/test/java/dev/faultline/ExportTest.java | Export
          content/lessons/1-part/01-first/lesson.en.md | Sweep
          content/lessons/1-part/02-second/figures/a.svg | Sweep Second
          content/lessons/1-part/03-third/a/Reference.java | Sweep Exercises
          content/lessons/1-part/01-first/a/Reference.java | Sweep Exercises Second
          core/src/main/java/dev/faultline/engine/cache/lru/LruRole.java | Sweep Exercises Second Engine
          docs/install.md | Manual
          """)
  void changeSelectsOnlyWhatDependsOnIt(String path, String tests) throws IOException {
    assertThat(names(selection(path)))
        .containsExactlyInAnyOrder((tests + " Tidy").split(" ", -1))
        .doesNotContain("Unrelated");
  }

  @ParameterizedTest
  @CsvSource({
    "web/src/main/java/dev/faultline/LoadedByName.java",
    "web/src/main/java/dev/faultline/Deleted.java",
    "web/src/main/resources/page.html",
    "web/src/test/resources/notes.md",
    "web/pom.xml"
  })
  void doubtSelectsTheWholeModule(String path) throws IOException {
    assertThat(selection(path).reasons().keySet()).hasSameElementsAs(project.testsFrom("web"));
    assertThat(names(selection(path))).contains("Unrelated").doesNotContain("Limits");
  }

  @ParameterizedTest
  @CsvSource({"pom.xml", "faultline", "core/src/main/resources/a.txt", "content/lessons/a.yaml"})
  void doubtInTheFirstModuleOrOutsideSelectsEverything(String path) throws IOException {
    assertThat(names(selection(path))).contains("Limits", "Unrelated", "Sweep").hasSize(15);
  }

  @Test
  void reasonLeadsFromTheTestToTheChange() throws IOException {
    assertThat(selection(WEB + "Totals.java").reasons())
        .containsEntry(
            "web/src/test/java/dev/faultline/GradebookTest.java",
            "they use GradebookController, which uses Totals");
  }

  @Test
  void sweepsAreLimitedToChangedLessonsAndTheirFollowers() throws IOException {
    String lesson = "content/lessons/1-part/01-first/a/exercise.yaml";

    assertThat(selection(lesson, WEB + "Totals.java").onlyLessons())
        .containsExactly("first", "second");
  }

  @ParameterizedTest
  @CsvSource({"pom.xml", "web/src/test/java/dev/faultline/SweepTest.java"})
  void sweepsAreNotLimitedIfAnotherChangeAffectsThem(String path) throws IOException {
    String lesson = "content/lessons/1-part/01-first/a/exercise.yaml";

    assertThat(selection(lesson, path).onlyLessons()).isEmpty();
    assertThat(selection(path, lesson).onlyLessons()).isEmpty();
  }

  private static TestSelection selection(String... paths) throws IOException {
    TestSelection selection = new TestSelection(project);
    List.of(paths).forEach(selection::add);
    return selection;
  }

  private static List<String> names(TestSelection selection) {
    return selection.reasons().keySet().stream()
        .map(source -> TestSelection.name(source).replace("Test", ""))
        .toList();
  }

  private static void addLibraries(SampleProject sample) throws IOException {
    String retained = "import java.lang.annotation.*; @Retention(RetentionPolicy.RUNTIME) ";
    for (String name : List.of("Component", "GetMapping", "SpringBootConfiguration")) {
      String code = retained + "public @interface " + name + " { String[] value() default {}; }";
      sample.add("library", "main", "org.springframework." + name, code);
    }
    sample.add("library", "main", "com.microsoft.playwright.Page", "public interface Page {}");
    for (String name : List.of("WebFilter", "RequestMappingHandlerMapping")) {
      sample.add(
          "library", "main", "org.springframework." + name, "public interface " + name + " {}");
    }
  }

  private static void addProduct(SampleProject sample) throws IOException {
    core(sample, "Limits", "class Limits { static final int MAX = 3; }");
    core(sample, "sim.Engines", "public class Engines {}");
    core(sample, "engine.cache.lru.LruRole", "class LruRole {}");
    core(sample, "testing.SelectedLessons", "public class SelectedLessons {}");
    core(
        sample,
        "content.CourseCatalogue",
        "public interface CourseCatalogue { Object lessons(); Object exercises(); }");
    web(sample, "Totals", "class Totals { int max = Limits.MAX; }");
    web(
        sample,
        "GradebookController",
        """
        class GradebookController {
          @GetMapping("/{language:zh|en}/courses/{id}/gradebook") void get(Totals totals) {}
        }
        """);
    web(sample, "Records", "interface Records {}");
    web(sample, "Drafts", "@Component class Drafts implements Records {}");
    web(sample, "Grades", "@Component class Grades implements Records {}");
    web(
        sample,
        "ExportController",
        "class ExportController { @GetMapping(\"/export/{id}\") void get(Records all) {} }");
    web(sample, "LoginFilter", "@Component class LoginFilter implements WebFilter {}");
    web(sample, "Server", "@SpringBootConfiguration class Server {}");
    web(sample, "Main", "class Main { void main() { new Server(); } }");
    web(sample, "LoadedByName", "class LoadedByName { ItsHelper helper; }");
    web(sample, "ItsHelper", "class ItsHelper { LoadedByName owner; }");
  }

  private static void addTests(SampleProject sample) throws IOException {
    sample.add("core", "test", "dev.faultline.LimitsTest", "class LimitsTest { Limits limits; }");
    sample.add("web", "test", "dev.faultline.tidy.TidyTest", "class TidyTest {}");
    test(sample, "GradebookTest", "Server server; String link = \"/gradebook?page=2\";");
    test(sample, "Learner", "String url(int id) { return \"/export/\" + id; }");
    test(sample, "ExportTest", "Server server; Learner learner;");
    test(sample, "RoutesTest", "Server server; Object type = RequestMappingHandlerMapping.class;");
    test(sample, "ProcessTest", "String main = \"dev.faultline.Main\";");
    test(sample, "SecondTest", "String id = \"second/a\";");
    test(sample, "EngineTest", "dev.faultline.sim.Engines engines;");
    test(sample, "ManualTest", "String folder = \"../docs\";");
    test(
        sample,
        "UnrelatedTest",
        "Grades grades; String text = \"the gradebook in /courses is second\";");
    test(
        sample,
        "SweepTest",
        """
        dev.faultline.testing.SelectedLessons selected;
        Object all = Shipped.catalogue.lessons();
        """);
    test(sample, "ExercisesTest", "Object all = Shipped.catalogue.exercises();");
    test(sample, "Shipped", "static dev.faultline.content.CourseCatalogue catalogue;");
    test(
        sample,
        "BrowserTest",
        "Object page = com.microsoft.playwright.Page.class; String url = \"/en/courses\";");
  }

  private static void addClassesWithIndependentMethods(SampleProject sample) throws IOException {
    web(sample, "Csv", "class Csv { static String write() { return \"\"; } }");
    web(sample, "PageSize", "class PageSize { static final int ROWS = 50; }");
    web(
        sample,
        "Members",
        """
        @Component final class Members {
          int list() { return PageSize.ROWS; }
          java.util.function.Supplier<String> export() { return () -> Csv.write(); }
        }
        """);
    web(
        sample,
        "MemberPages",
        """
        @Component final class MemberPages {
          Members members;
          @GetMapping("/team/roster") void roster() { members.list(); }
          @GetMapping("/team/roster.csv") void download() { members.export(); }
        }
        """);
    sample.add(
        "web",
        "test",
        "dev.faultline.Staff",
        """
        final class Staff {
          static String roster(String team) { return team + "/roster"; }
          static String download(String team) { return team + "/roster.csv"; }
        }
        """);
    test(sample, "RosterTest", "String page = Staff.roster(null);");
    test(sample, "DownloadTest", "String file = Staff.download(null);");
  }

  private static void core(SampleProject sample, String name, String code) throws IOException {
    sample.add("core", "main", "dev.faultline." + name, code);
  }

  private static void web(SampleProject sample, String name, String code) throws IOException {
    sample.add("web", "main", "dev.faultline." + name, SPRING + code);
  }

  private static void test(SampleProject sample, String name, String members) throws IOException {
    String code = SPRING + "class %s { %s }".formatted(name, members);
    sample.add("web", "test", "dev.faultline." + name, code);
  }
}
