package dev.faultline.learning.exercise.project;

import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.runtime.api.CommandMapping;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sql.TokenizedSql;
import java.lang.classfile.ClassFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The engine jars for a learner's project, extracted from the jars that this server runs.
///
/// @param api the interfaces and records that a strategy may see
/// @param apiSources the same as sources, from which an editor shows their documentation
/// @param simulator the kernel and the engine, without the engine's reference strategy
@SuppressWarnings("ArrayRecordComponent") // Jars are never compared.
record EngineJars(byte[] api, byte[] apiSources, byte[] simulator) {

  private static final String SOURCES = "api-sources/";
  private static final String ENGINES = "dev/faultline/engine/";

  /// What the engine for Spring services needs, and Maven cannot fetch.
  private static final List<String> SPRING_LIBRARIES =
      List.of("dev/faultline/copied/", "org/luaj/", "dev/faultline/sql/", "dev/faultline/custom/");

  /// A strategy without which a role's scenarios cannot run, so that it stays in the jar.
  ///
  /// @param solves the role of the exercise that it solves, as `ENGINE/ROLE`
  private record Counterpart(String path, String solves) {}

  private static final Counterpart COORDINATOR =
      new Counterpart("commit/twophase/PlainCoordinator", "commit/coordinator");
  private static final Counterpart NEW_RENO =
      new Counterpart("network/transport/NewRenoBaseline", "network/congestion-control");

  private static final Map<String, Counterpart> COUNTERPARTS =
      Map.of(
          "commit/coordinator",
              new Counterpart("commit/twophase/PlainParticipant", "commit/participant"),
          "commit/participant", COORDINATOR,
          "commit/service", COORDINATOR,
          "network/congestion-control", NEW_RENO);

  /// Roles with the same key get the same jars.
  static String cacheKey(String engine, String role) {
    return counterpart(engine, role).map(Counterpart::path).orElse(engine);
  }

  /// The role, as `ENGINE/ROLE`, whose solution the jars of `role` hold in compiled form.
  static Optional<String> solvedRole(String engine, String role) {
    return counterpart(engine, role).map(Counterpart::solves);
  }

  private static Optional<Counterpart> counterpart(String engine, String role) {
    return Optional.ofNullable(COUNTERPARTS.get(engine + "/" + role));
  }

  /// @param engine name of the engine, of the form `[a-z]+`
  /// @param role the role that the learner implements
  static EngineJars of(String engine, String role) {
    String enginePath = ENGINES + engine + "/";
    Map<String, byte[]> files = ClasspathEntryReader.of(Engine.class, _ -> true);
    Class<?> home = Engines.named(engine).getClass();
    files.putAll(
        ClasspathEntryReader.of(
            home, path -> path.contains(enginePath) || isBelow(SPRING_LIBRARIES, path)));
    List<String> api = List.of("dev/faultline/api/", enginePath + "api/");
    List<String> simulator =
        new ArrayList<>(List.of("dev/faultline/sim/", "dev/faultline/check/", enginePath));
    if (engine.equals(SpringSubmission.ENGINE)) {
      files.putAll(ClasspathEntryReader.of(TokenizedSql.class, _ -> true));
      simulator.addAll(SPRING_LIBRARIES);
    }
    Set<String> solutions = new HashSet<>(solutions(engine, files));
    solutions.add(ENGINES + NEW_RENO.path());
    counterpart(engine, role).ifPresent(it -> solutions.remove(ENGINES + it.path()));
    return new EngineJars(
        jar(files, "", name -> isBelow(api, name)),
        jar(files, SOURCES, name -> isBelow(api, name)),
        jar(
            files,
            "",
            name ->
                isBelow(simulator, name) && !isBelow(api, name) && !isSolution(solutions, name)));
  }

  /// The jars that all custom exercises share, including the real runtime. They contain no author's
  /// code.
  static EngineJars custom() {
    Map<String, byte[]> files = ClasspathEntryReader.of(Engine.class, _ -> true);
    files.putAll(ClasspathEntryReader.of(CommandMapping.class, _ -> true));
    List<String> api = List.of("dev/faultline/api/", "dev/faultline/custom/api/");
    return new EngineJars(
        jar(files, "", name -> isBelow(api, name)),
        jar(files, SOURCES, name -> isBelow(api, name)),
        jar(files, "", name -> name.startsWith("dev/faultline/") && !isBelow(api, name)));
  }

  /// Paths, without `.class`, of the engine's and its panels' strategies and their enclosing
  /// classes. An IDE would list them as implementations of the interface.
  private static Set<String> solutions(String engine, Map<String, byte[]> files) {
    List<String> wanted =
        Engines.named(engine).roles().stream()
            .map(role -> role.strategyType().getName().replace('.', '/'))
            .toList();
    return files.entrySet().stream()
        .filter(file ->
            file.getKey().startsWith(ENGINES + engine + "/") && file.getKey().endsWith(".class"))
        .filter(file -> file.getKey().contains("/Plain") || implementsAny(file.getValue(), wanted))
        .map(file -> file.getKey().replaceFirst("[$.].*", ""))
        .collect(Collectors.toSet());
  }

  private static boolean implementsAny(byte[] compiled, List<String> interfaces) {
    return ClassFile.of().parse(compiled).interfaces().stream()
        .anyMatch(type -> interfaces.contains(type.asInternalName()));
  }

  private static boolean isSolution(Set<String> solutions, String name) {
    return solutions.stream()
        .flatMap(solution -> Stream.of(solution + ".class", solution + "$"))
        .anyMatch(name::startsWith);
  }

  private static boolean isBelow(List<String> folders, String name) {
    return folders.stream().anyMatch(name::startsWith);
  }

  /// A jar of the files below `root` that pass `filter`, with `root` removed from their paths.
  private static byte[] jar(Map<String, byte[]> files, String root, Predicate<String> filter) {
    ReproducibleZip jar = new ReproducibleZip();
    files.forEach((path, content) -> {
      if (path.startsWith(root) && filter.test(path.substring(root.length()))) {
        jar.with(path.substring(root.length()), content);
      }
    });
    if (jar.isEmpty()) {
      throw new IllegalStateException(
          "the engine's jar has no selected entries below '" + root + "'");
    }
    return jar.bytes();
  }
}
