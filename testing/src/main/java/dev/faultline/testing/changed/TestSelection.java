package dev.faultline.testing.changed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The tests that some changed files can affect, each with the first reason that was found.
final class TestSelection {

  private static final String CATALOGUE = "dev/faultline/content/CourseCatalogue";
  private static final Pattern ENGINE =
      Pattern.compile(".*/src/main/java/dev/faultline/engine/([a-z0-9]+)/.*");
  private static final Pattern DOCUMENT =
      Pattern.compile("(.*/)?(docs(/.*)?|(README|CONTRIBUTING|SECURITY).*)");

  private final Project project;
  private final DependencyGraph graph;
  private final LessonFolders lessonFolders;
  private final Set<CodeUnit> compiledSources;
  private final Set<String> sourcesWithKnownCallers;
  private final Map<String, String> reasons = new LinkedHashMap<>();
  private final Set<String> lessons = new TreeSet<>();
  private final Set<String> testsOfAllLessons = new TreeSet<>();

  TestSelection(Project project) throws IOException {
    this.project = project;
    this.graph = new DependencyGraph(project.classes());
    this.lessonFolders = new LessonFolders(project.root());
    this.compiledSources = graph.files(_ -> true);
    this.sourcesWithKnownCallers = graph.usedBy(graph.files(TestSelection::isEntryPoint));
  }

  /// @param path of a file that was added, edited or deleted, from the project's root
  void add(String path) {
    Optional<String> lesson = LessonFolders.lessonOf(path);
    if (lesson.isPresent()) {
      addLesson(lesson.get());
      if (!LessonFolders.isText(path)) {
        addExercises(lesson.get());
      }
    } else if (compiledSources.contains(CodeUnit.ofFile(path))) {
      addJava(path);
    } else if (path.startsWith("docs/") || path.matches("(?!.*/src/).*\\.md")) {
      addDependents(graph.files(TestSelection::readsDocuments), "they read the documents");
      addDependents(graph.testCodeMentioning("help"), "they open the manual");
    } else {
      addModulesFrom(path, "no narrower rule is known for " + path);
    }
    addDependents(graph.files(TestSelection::checksSources), "they check the source files");
  }

  /// The source files of the selected tests, with their reasons.
  Map<String, String> reasons() {
    return reasons;
  }

  /// The lessons to which sweeps over the content can be limited; empty if they cannot be.
  Set<String> onlyLessons() {
    Set<CodeUnit> limited =
        graph.affectedBy(graph.files(TestSelection::readsSelectedLessons)).keySet();
    return testsOfAllLessons.stream().map(CodeUnit::ofFile).anyMatch(limited::contains)
        ? Set.of()
        : lessons;
  }

  private void addJava(String source) {
    Map<CodeUnit, CodeUnit> causes = graph.affectedBy(DependencyGraph.unitsOf(source));
    Set<String> engines = new TreeSet<>();
    for (CodeUnit unit : causes.keySet()) {
      String affected = unit.source();
      Matcher engine = ENGINE.matcher(affected);
      if (engine.matches()) {
        engines.add(engine.group(1));
      } else if (isFoundByReflection(affected)) {
        addModulesFrom(affected, name(affected) + " is affected, and its callers are unknown");
      } else if (Project.isTest(affected)) {
        testsOfAllLessons.add(affected);
        reasons.putIfAbsent(affected, explain(unit, causes));
      }
    }
    engines.forEach(this::addEngine);
  }

  private boolean isFoundByReflection(String source) {
    return source.contains("/src/main/java/")
        && !source.endsWith("/package-info.java")
        && !sourcesWithKnownCallers.contains(source);
  }

  /// Engines and their roles are loaded by name.
  private void addEngine(String engine) {
    String reason = "they can run the engine " + engine;
    addDependents(graph.files(TestSelection::loadsEngines), reason);
    addDependents(graph.testCodeMentioning(engine), reason);
    lessonFolders.usingEngine(engine).forEach(this::addExercises);
  }

  private void addLesson(String lesson) {
    lessons.add(lesson);
    addDependents(graph.testCodeMentioning(lesson), "they name the lesson " + lesson);
    addDependents(sweeps("lessons", "parts"), "they go through all lessons");
  }

  private void addExercises(String lesson) {
    lessonFolders.withFollowers(lesson).forEach(this::addLesson);
    addDependents(sweeps("exercises", "puzzles", "caseStudies"), "they go through all exercises");
  }

  /// The test code that gets one of these lists from the built-in content, which the fixtures
  /// `Shipped` and `ShippedContent` load.
  private Set<CodeUnit> sweeps(String... lists) {
    return graph.files(type ->
        type.isInTestFolder()
            && type.usedMembersOf(CATALOGUE).anyMatch(List.of(lists)::contains)
            && type.usesClassLike("/Shipped"));
  }

  /// A file outside the modules affects all of them.
  private void addModulesFrom(String path, String reason) {
    String module = project.moduleOf(path).orElse(project.modules().getFirst());
    for (String test : project.testsFrom(module)) {
      testsOfAllLessons.add(test);
      reasons.putIfAbsent(test, reason);
    }
  }

  private void addDependents(Collection<CodeUnit> code, String reason) {
    graph.affectedBy(code).keySet().stream()
        .map(CodeUnit::source)
        .filter(Project::isTest)
        .forEach(test -> reasons.putIfAbsent(test, reason));
  }

  private static boolean isEntryPoint(CompiledClass type) {
    return !type.isInTestFolder()
        && (type.hasMainMethod() || type.hasRoutes() || ENGINE.matcher(type.source()).matches());
  }

  private static boolean readsDocuments(CompiledClass type) {
    return type.isInTestFolder()
        && (type.usesClassLike("/learning/manual/")
            || type.uses().strings().anyMatch(DOCUMENT.asMatchPredicate()));
  }

  private static boolean checksSources(CompiledClass type) {
    return Project.isTest(type.source())
        && (type.source().contains("/tidy/")
            || type.uses().strings().anyMatch(it -> it.matches("\\.\\./.*src/main/java.*")));
  }

  private static boolean loadsEngines(CompiledClass type) {
    return type.isInTestFolder()
        && type.uses().classes().anyMatch("dev/faultline/sim/Engines"::equals);
  }

  private static boolean readsSelectedLessons(CompiledClass type) {
    return type.name().equals("dev/faultline/testing/SelectedLessons");
  }

  /// Names the product's classes on the way from the changed file to `test`.
  private static String explain(CodeUnit test, Map<CodeUnit, CodeUnit> causes) {
    Set<String> chain = new LinkedHashSet<>();
    CodeUnit unit = test;
    while (!causes.getOrDefault(unit, unit).equals(unit)) {
      unit = causes.getOrDefault(unit, unit);
      if (unit.source().contains("/src/main/") || unit.equals(causes.get(unit))) {
        chain.add(name(unit.source()));
      }
    }
    return chain.isEmpty() ? "they changed" : "they use " + String.join(", which uses ", chain);
  }

  static String name(String source) {
    return Path.of(source).getFileName().toString().replace(".java", "");
  }
}
