package dev.faultline.testing.changed;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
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

  /// A name as it stands in a URL or an id, as opposed to a word in a sentence.
  private static final Pattern SEGMENT =
      Pattern.compile("(?<![^/=:\\x01])[a-z][a-z0-9.-]*+(?![^/?#&'\"\\x01])");

  private static final Pattern PATH_VARIABLE = Pattern.compile("\\{[^/]*}");

  private final List<CompiledClass> classes;
  private final Map<String, String> sourceOfClass = new HashMap<>();
  private final Map<String, Set<String>> dependents = new HashMap<>();
  private final Map<String, Set<String>> testCodeBySegment = new HashMap<>();

  DependencyGraph(List<CompiledClass> classes) {
    this.classes = classes;
    classes.forEach(type -> sourceOfClass.put(type.name(), type.source()));
    for (CompiledClass type : classes) {
      sourcesOf(type.referencedClasses()).forEach(used -> dependentsOf(used).add(type.source()));
      if (type.isInTestFolder()) {
        type.strings()
            .flatMap(DependencyGraph::segments)
            .forEach(segment ->
                testCodeBySegment
                    .computeIfAbsent(segment, _ -> new TreeSet<>())
                    .add(type.source()));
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

  /// The product's sources that one of `entryPoints` depends on, directly or not.
  Set<String> usedBy(Set<String> entryPoints) {
    Set<String> used = new HashSet<>(entryPoints);
    for (int before = 0; before < used.size(); ) {
      before = used.size();
      dependents.forEach((source, users) -> {
        if (users.stream().anyMatch(used::contains)) {
          used.add(source);
        }
      });
    }
    return used;
  }

  /// The tests and fixtures that have `name` as a string, or as a segment of a URL or an id.
  Set<String> testCodeMentioning(String name) {
    return testCodeBySegment.getOrDefault(name, Set.of());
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

  /// A test can request a route if it mentions the route's last fixed segment, or if it asks the
  /// server for its routes. A browser also follows links and runs scripts, so there the first
  /// segment is enough, and any page can call `/api`.
  private void addRoutes() {
    Set<String> visitorsOfAll =
        sources(it -> it.isInTestFolder() && it.usesClassLike("/RequestMappingHandlerMapping"));
    Set<String> browsers = sources(it -> it.usesClassLike("com/microsoft/playwright/"));
    for (CompiledClass type : classes) {
      for (String route : type.routes()) {
        List<String> fixed = fixedSegments(route);
        Set<String> visitors = dependentsOf(type.source());
        visitors.addAll(visitorsOfAll);
        visitors.addAll(testCodeMentioning(fixed.getLast()));
        browsers.stream()
            .filter(it ->
                route.startsWith("/api/") || testCodeMentioning(fixed.getFirst()).contains(it))
            .forEach(visitors::add);
      }
    }
  }

  /// The home page has none, so its language stands in.
  private static List<String> fixedSegments(String route) {
    List<String> fixed = segments(PATH_VARIABLE.matcher(route).replaceAll("")).toList();
    return fixed.isEmpty() ? List.of("en") : fixed;
  }

  private Stream<String> sourcesOf(Stream<String> classNames) {
    return classNames.flatMap(name -> Stream.ofNullable(sourceOfClass.get(name)));
  }

  private Set<String> dependentsOf(String source) {
    return dependents.computeIfAbsent(source, _ -> new TreeSet<>());
  }

  private static Stream<String> segments(String text) {
    return SEGMENT.matcher(text).results().map(MatchResult::group);
  }
}
