package dev.faultline.testing.changed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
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
  private final Set<String> compiledSources;
  private final Set<String> sourcesWithKnownCallers;
  private final Map<String, String> reasons = new LinkedHashMap<>();
  private final Set<String> lessons = new TreeSet<>();
  private final Set<String> testsOfAllLessons = new TreeSet<>();

  TestSelection(Project project) throws IOException {
    this.project = project;
    this.graph = new DependencyGraph(project.classes());
    this.lessonFolders = new LessonFolders(project.root());
    this.compiledSources = graph.sources(_ -> true);
    this.sourcesWithKnownCallers = graph.usedBy(graph.sources(TestSelection::isEntryPoint));
  }

  /// @param path of a file that was added, edited or deleted, from the project's root
  void add(String path) {
    Optional<String> lesson = LessonFolders.lessonOf(path);
    if (lesson.isPresent()) {
      addLesson(lesson.get());
      if (!LessonFolders.isText(path)) {
        addExercises(lesson.get());
      }
    } else if (compiledSources.contains(path)) {
      addJava(path);
    } else if (path.startsWith("docs/") || path.matches("(?!.*/src/).*\\.md")) {
      addDependents(graph.sources(TestSelection::readsDocuments), "they read the documents");
      addDependents(graph.testCodeMentioning("help"), "they open the manual");
    } else {
      addModulesFrom(path, "no narrower rule is known for " + path);
    }
    addDependents(graph.sources(TestSelection::checksSources), "they check the source files");
  }

  /// The source files of the selected tests, with their reasons.
  Map<String, String> reasons() {
    return reasons;
  }

  /// The lessons to which sweeps over the content can be limited; empty if they cannot be.
  Set<String> onlyLessons() {
    Set<String> limited =
        graph.affectedBy(graph.sources(TestSelection::readsSelectedLessons)).keySet();
    return testsOfAllLessons.stream().anyMatch(limited::contains) ? Set.of() : lessons;
  }

  private void addJava(String source) {
    Map<String, String> causes = graph.affectedBy(List.of(source));
    Set<String> engines = new TreeSet<>();
    for (String affected : causes.keySet()) {
      Matcher engine = ENGINE.matcher(affected);
      if (engine.matches()) {
        engines.add(engine.group(1));
      } else if (isFoundByReflection(affected)) {
        addModulesFrom(affected, name(affected) + " is affected, and its callers are unknown");
      } else if (Project.isTest(affected)) {
        testsOfAllLessons.add(affected);
        reasons.putIfAbsent(affected, explain(affected, causes));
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
    addDependents(graph.sources(TestSelection::loadsEngines), reason);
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
  private Set<String> sweeps(String... lists) {
    return graph.sources(type ->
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

  private void addDependents(Collection<String> sources, String reason) {
    graph.affectedBy(sources).keySet().stream()
        .filter(Project::isTest)
        .forEach(test -> reasons.putIfAbsent(test, reason));
  }

  private static boolean isEntryPoint(CompiledClass type) {
    return !type.isInTestFolder()
        && (type.hasMainMethod()
            || !type.routes().isEmpty()
            || ENGINE.matcher(type.source()).matches());
  }

  private static boolean readsDocuments(CompiledClass type) {
    return type.isInTestFolder()
        && (type.usesClassLike("/learning/manual/")
            || type.strings().anyMatch(DOCUMENT.asMatchPredicate()));
  }

  private static boolean checksSources(CompiledClass type) {
    return Project.isTest(type.source())
        && (type.source().contains("/tidy/")
            || type.strings().anyMatch(it -> it.matches("\\.\\./.*src/main/java.*")));
  }

  private static boolean loadsEngines(CompiledClass type) {
    return type.isInTestFolder()
        && type.referencedClasses().anyMatch("dev/faultline/sim/Engines"::equals);
  }

  private static boolean readsSelectedLessons(CompiledClass type) {
    return type.name().equals("dev/faultline/testing/SelectedLessons");
  }

  /// Names the product's classes on the way from the changed file to `test`.
  private static String explain(String test, Map<String, String> causes) {
    StringBuilder chain = new StringBuilder();
    String source = test;
    for (String cause = causes.getOrDefault(source, source);
        !cause.equals(source);
        cause = causes.getOrDefault(source, source)) {
      source = cause;
      if (source.contains("/src/main/") || source.equals(causes.get(source))) {
        chain.append(chain.isEmpty() ? "they use " : ", which uses ").append(name(source));
      }
    }
    return chain.isEmpty() ? "they changed" : chain.toString();
  }

  static String name(String source) {
    return Path.of(source).getFileName().toString().replace(".java", "");
  }
}
