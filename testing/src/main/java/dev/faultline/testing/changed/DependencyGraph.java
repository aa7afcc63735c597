package dev.faultline.testing.changed;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which Java source files depend on which. Beside the references in their classes, it has the
/// calls that Spring makes:
///
/// - The users of an interface depend on each bean that implements it.
/// - The application depends on its filters, listeners and configurations, so all tests with a
///   server do.
/// - A test depends on a controller if it can request one of its routes.
final class DependencyGraph {

  private static final Pattern NOT_A_WORD = Pattern.compile("[^a-z0-9_-]+");
  private static final Pattern PATH_VARIABLE = Pattern.compile("\\{[^/]*}");

  private final List<CompiledClass> classes;
  private final Map<String, String> sourceOfClass = new HashMap<>();
  private final Map<String, Set<String>> dependents = new HashMap<>();
  private final Map<String, Set<String>> testCodeByWord = new HashMap<>();

  DependencyGraph(List<CompiledClass> classes) {
    this.classes = classes;
    classes.forEach(type -> sourceOfClass.put(type.name(), type.source()));
    for (CompiledClass type : classes) {
      sourcesOf(type.referencedClasses()).forEach(used -> dependentsOf(used).add(type.source()));
      if (type.isInTestFolder()) {
        type.strings()
            .flatMap(DependencyGraph::words)
            .forEach(word ->
                testCodeByWord.computeIfAbsent(word, _ -> new TreeSet<>()).add(type.source()));
      }
    }
    addBeans();
    addRoutes();
  }

  /// All sources that depend on `changed`, directly or not, each with the source through which it
  /// does. A source of `changed` maps to itself.
  Map<String, String> affectedBy(Collection<String> changed) {
    Map<String, String> causes = new LinkedHashMap<>();
    changed.forEach(source -> causes.put(source, source));
    Deque<String> queue = new ArrayDeque<>(changed);
    while (!queue.isEmpty()) {
      String source = queue.remove();
      for (String dependent : dependentsOf(source)) {
        if (causes.putIfAbsent(dependent, source) == null) {
          queue.add(dependent);
        }
      }
    }
    return causes;
  }

  /// Whether the product calls this source in a way that the graph knows.
  boolean hasKnownCaller(String source) {
    return dependentsOf(source).stream()
            .anyMatch(it -> !it.equals(source) && it.contains("/src/main/java/"))
        || classes.stream()
            .filter(type -> type.source().equals(source))
            .anyMatch(type -> type.hasMainMethod() || !type.routes().isEmpty());
  }

  /// The tests and fixtures that have this lower-case word in a string, in any case.
  Set<String> testCodeMentioning(String word) {
    return testCodeByWord.getOrDefault(word, Set.of());
  }

  Set<String> sources(Predicate<CompiledClass> condition) {
    return classes.stream()
        .filter(condition)
        .map(CompiledClass::source)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void addBeans() {
    Set<String> applications = sources(it -> it.isApplication() && !it.isInTestFolder());
    for (CompiledClass type : classes) {
      if (type.isInTestFolder()) {
        continue;
      }
      if (type.isCalledBySpring()) {
        dependentsOf(type.source()).addAll(applications);
      }
      if (type.isBean()) {
        type.interfaces()
            .filter(sourceOfClass::containsKey)
            .forEach(name -> dependentsOf(type.source()).addAll(usersOfInterface(name)));
      }
    }
  }

  private Set<String> usersOfInterface(String name) {
    Set<String> implementations = sources(type -> type.interfaces().anyMatch(name::equals));
    return sourcesOf(Stream.of(name))
        .flatMap(source -> dependentsOf(source).stream())
        .filter(user -> !implementations.contains(user) && !user.equals(sourceOfClass.get(name)))
        .collect(Collectors.toSet());
  }

  /// A test can request a route if it has the route's last fixed word in a string, or if it asks
  /// the server for its routes.
  private void addRoutes() {
    Set<String> visitorsOfAll =
        sources(it -> it.isInTestFolder() && it.usesSpringClass("RequestMappingHandlerMapping"));
    for (CompiledClass type : classes) {
      for (String route : type.routes()) {
        Set<String> visitors = dependentsOf(type.source());
        visitors.addAll(visitorsOfAll);
        List<String> words = words(PATH_VARIABLE.matcher(route).replaceAll("")).toList();
        visitors.addAll(testCodeMentioning(words.isEmpty() ? "en" : words.getLast()));
      }
    }
  }

  private Stream<String> sourcesOf(Stream<String> classNames) {
    return classNames.flatMap(name -> Stream.ofNullable(sourceOfClass.get(name)));
  }

  private Set<String> dependentsOf(String source) {
    return dependents.computeIfAbsent(source, _ -> new TreeSet<>());
  }

  private static Stream<String> words(String text) {
    return NOT_A_WORD.splitAsStream(text.toLowerCase(Locale.ROOT)).filter(it -> !it.isEmpty());
  }
}
