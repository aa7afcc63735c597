package dev.faultline.testing.changed;

import java.lang.classfile.MethodModel;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which Java code depends on which. Services, controllers and fixtures are divided into their
/// methods, and all other files count as a whole. Beside the references in the classes, the graph
/// has the calls that Spring makes:
///
/// - The users of an interface depend on each bean that implements it.
/// - The application depends on its filters, listeners and configurations, so all tests with a
///   server do.
/// - A test depends on a request handler if it can request one of its routes.
final class DependencyGraph {

  /// A name as it stands in a URL or an id, as opposed to a word in a sentence. In a concatenation,
  /// the character 1 stands for a variable part.
  private static final Pattern SEGMENT =
      Pattern.compile("(?<![^/=:\\x01])[a-z][a-z0-9.-]*+(?![^/?#&'\"\\x01])");

  private static final Pattern PATH_VARIABLE = Pattern.compile("\\{[^/]*}");

  /// The unit of a file's compile-time constants, which only an edit of that file changes.
  private static final String CONSTANTS = "(constants)";

  private final List<CompiledClass> classes;
  private final Map<String, CompiledClass> classesByName = new HashMap<>();
  private final Set<String> dividedClasses = new HashSet<>();
  private final Map<CodeUnit, Set<CodeUnit>> dependents = new HashMap<>();
  private final Map<String, Set<CodeUnit>> testCodeBySegment = new HashMap<>();

  DependencyGraph(List<CompiledClass> classes) {
    this.classes = classes;
    classes.forEach(type -> classesByName.put(type.name(), type));
    classes.stream()
        .filter(CompiledClass::hasIndependentMethods)
        .forEach(type -> dividedClasses.add(type.name()));
    classes.forEach(this::addClass);
    addBeans();
    addRoutes();
  }

  /// All code that depends on `changed`, directly or not, each unit with the one through which it
  /// does. A unit of `changed` maps to itself.
  Map<CodeUnit, CodeUnit> affectedBy(Collection<CodeUnit> changed) {
    Map<CodeUnit, CodeUnit> causes = new LinkedHashMap<>();
    changed.forEach(unit -> causes.put(unit, unit));
    Deque<CodeUnit> queue = new ArrayDeque<>(changed);
    while (!queue.isEmpty()) {
      CodeUnit unit = queue.remove();
      for (CodeUnit dependent : dependentsOf(unit)) {
        if (causes.putIfAbsent(dependent, unit) == null) {
          queue.add(dependent);
        }
      }
    }
    return causes;
  }

  /// The units that an edit of `source` changes.
  static List<CodeUnit> unitsOf(String source) {
    return List.of(CodeUnit.ofFile(source), new CodeUnit(source, CONSTANTS));
  }

  /// The source files that one of `entryPoints` depends on, directly or not.
  Set<String> usedBy(Set<CodeUnit> entryPoints) {
    Set<String> used = new HashSet<>();
    entryPoints.forEach(unit -> used.add(unit.source()));
    int sizeBefore;
    do {
      sizeBefore = used.size();
      dependents.forEach((unit, users) -> {
        if (users.stream().anyMatch(user -> used.contains(user.source()))) {
          used.add(unit.source());
        }
      });
    } while (used.size() > sizeBefore);
    return used;
  }

  /// The test code that has `name` as a string, or as a segment of a URL or an id.
  Set<CodeUnit> testCodeMentioning(String name) {
    return testCodeBySegment.getOrDefault(name, Set.of());
  }

  /// The files that have a class which meets `condition`.
  Set<CodeUnit> files(Predicate<CompiledClass> condition) {
    return classes.stream()
        .filter(condition)
        .map(type -> CodeUnit.ofFile(type.source()))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private void addClass(CompiledClass type) {
    CodeUnit file = CodeUnit.ofFile(type.source());
    if (dividedClasses.contains(type.name())) {
      for (MethodModel method : type.model().methods()) {
        dependentsOf(file).add(type.unitOf(method));
        addUses(type, type.unitOf(method), Uses.of(method));
      }
      // The compiler copies constants, and leaves no trace of which method has them.
      ours(type.uses().classes())
          .filter(CompiledClass::hasConstants)
          .forEach(it -> dependentsOf(new CodeUnit(it.source(), CONSTANTS)).add(file));
    } else {
      addUses(type, file, type.uses());
    }
    if (type.isInTestFolder()) {
      type.model().methods().forEach(it -> addMentions(file, CompiledClass.annotationStrings(it)));
    }
  }

  private void addUses(CompiledClass type, CodeUnit user, Uses uses) {
    ours(uses.classes()).forEach(used -> dependentsOf(CodeUnit.ofFile(used.source())).add(user));
    uses.members()
        .filter(member -> dividedClasses.contains(member.owner().asInternalName()))
        .forEach(member ->
            ours(Stream.of(member.owner().asInternalName()))
                .forEach(owner ->
                    dependentsOf(new CodeUnit(owner.source(), member.name().stringValue()))
                        .add(user)));
    if (type.isInTestFolder()) {
      addMentions(user, uses.strings());
    }
  }

  private void addMentions(CodeUnit user, Stream<String> strings) {
    strings
        .flatMap(DependencyGraph::segments)
        .forEach(it -> testCodeBySegment.computeIfAbsent(it, _ -> new LinkedHashSet<>()).add(user));
  }

  private void addBeans() {
    Set<CodeUnit> applications = files(it -> it.isApplication() && !it.isInTestFolder());
    for (CompiledClass type : classes) {
      if (!type.isInTestFolder() && type.isCalledBySpring()) {
        dependentsOf(CodeUnit.ofFile(type.source())).addAll(applications);
      }
      if (!type.isInTestFolder() && type.isBean()) {
        ours(type.interfaces())
            .forEach(it -> dependentsOf(CodeUnit.ofFile(type.source())).addAll(usersOf(it)));
      }
    }
  }

  private List<CodeUnit> usersOf(CompiledClass anInterface) {
    Set<CodeUnit> others = files(type -> type.interfaces().anyMatch(anInterface.name()::equals));
    others.add(CodeUnit.ofFile(anInterface.source()));
    return dependentsOf(CodeUnit.ofFile(anInterface.source())).stream()
        .filter(user -> !others.contains(user))
        .toList();
  }

  /// A test can request a route if it mentions the route's last fixed segment, or if it asks the
  /// server for its routes. A browser also follows links and runs scripts, so there the first
  /// segment is enough, and any page can call `/api`.
  private void addRoutes() {
    Set<CodeUnit> visitorsOfAll =
        files(it -> it.isInTestFolder() && it.usesClassLike("/RequestMappingHandlerMapping"));
    Set<CodeUnit> browsers = files(it -> it.usesClassLike("com/microsoft/playwright/"));
    for (CompiledClass type : classes) {
      for (MethodModel method : type.model().methods()) {
        for (String route : type.routesOf(method)) {
          List<String> fixed = fixedSegments(route);
          Set<CodeUnit> visitors = dependentsOf(type.unitOf(method));
          visitors.addAll(visitorsOfAll);
          visitors.addAll(testCodeMentioning(fixed.getLast()));
          testCodeMentioning(fixed.getFirst()).stream()
              .filter(it -> browsers.contains(CodeUnit.ofFile(it.source())))
              .forEach(visitors::add);
          if (route.startsWith("/api/")) {
            visitors.addAll(browsers);
          }
        }
      }
    }
  }

  /// The home page has none, so its language stands in.
  private static List<String> fixedSegments(String route) {
    List<String> fixed = segments(PATH_VARIABLE.matcher(route).replaceAll("")).toList();
    return fixed.isEmpty() ? List.of("en") : fixed;
  }

  private Stream<CompiledClass> ours(Stream<String> classNames) {
    return classNames.flatMap(name -> Stream.ofNullable(classesByName.get(name)));
  }

  private Set<CodeUnit> dependentsOf(CodeUnit unit) {
    return dependents.computeIfAbsent(unit, _ -> new LinkedHashSet<>());
  }

  private static Stream<String> segments(String text) {
    return SEGMENT.matcher(text).results().map(MatchResult::group);
  }
}
