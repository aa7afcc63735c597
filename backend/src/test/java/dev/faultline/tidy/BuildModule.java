package dev.faultline.tidy;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A module of the build and its allowed dependencies.
///
/// Maven's enforcer checks dependencies between modules; this also covers packages, the JDK and
/// tests.
///
/// @param folder relative to the project root
/// @param packages its own packages, including subpackages
/// @param uses the other packages that it may use, including subpackages
/// @param inTests additional packages that its tests may use
/// @param jdk how much of the JDK it may use
record BuildModule(
    String folder, List<String> packages, List<String> uses, List<String> inTests, Jdk jdk) {

  /// What the tests of every module may use.
  private static final List<String> TESTING =
      List.of("org.junit", "org.assertj", "org.objectweb.asm", "dev.faultline.testing");

  static final BuildModule TEST_SELECTION =
      new BuildModule(
          "testing", List.of("dev.faultline.testing"), List.of("org.junit"), TESTING, Jdk.ALL);

  static final BuildModule SIMULATOR =
      new BuildModule(
          "sandboxes/simulator",
          List.of(
              "dev.faultline.api",
              "dev.faultline.sim",
              "dev.faultline.check",
              "dev.faultline.custom"),
          List.of(),
          // The records of a spec must be in the package `api`, also in tests.
          concat(TESTING, List.of("api"), List.of()),
          Jdk.BASE);

  /// Its cache policy tests compare against Caffeine's simulator.
  static final BuildModule ENGINES =
      new BuildModule(
          "sandboxes/engines",
          List.of("dev.faultline.engine"),
          SIMULATOR.packages,
          concat(TESTING, List.of("com.github.benmanes", "com.typesafe.config"), List.of()),
          Jdk.BASE);

  private static final List<String> SIMULATION =
      concat(SIMULATOR.packages, ENGINES.packages, List.of());

  static final BuildModule OAUTH2 =
      new BuildModule(
          "sandboxes/oauth2",
          List.of("dev.faultline.oauth2"),
          List.of("com.nimbusds"),
          TESTING,
          Jdk.ALL);

  static final BuildModule SQL =
      new BuildModule(
          "sandboxes/sql", List.of("dev.faultline.sql"), List.of("org.h2"), TESTING, Jdk.ALL);

  static final BuildModule SPRING =
      new BuildModule(
          "sandboxes/spring",
          List.of("dev.faultline.engine.spring"),
          concat(
              SIMULATOR.packages,
              SQL.packages,
              List.of(
                  "org.springframework",
                  "redis.clients",
                  "com.github.fppt",
                  "org.luaj",
                  "org.objectweb.asm")),
          concat(TESTING, List.of("api"), List.of()),
          Jdk.ALL);

  static final BuildModule RUNTIME =
      new BuildModule(
          "sandboxes/runtime",
          List.of("dev.faultline.runtime"),
          SIMULATOR.packages,
          TESTING,
          Jdk.ALL);

  static final BuildModule RUNNER =
      new BuildModule(
          "grader/runner", List.of("dev.faultline.runner"), SIMULATION, TESTING, Jdk.BASE);

  static final BuildModule JUDGE =
      new BuildModule(
          "grader/judge",
          List.of("dev.faultline.grader"),
          concat(SIMULATION, RUNNER.packages, List.of("org.objectweb.asm")),
          TESTING,
          Jdk.ALL);

  static final BuildModule LAYOUT =
      new BuildModule(
          "grader/layout",
          List.of("dev.faultline.layout"),
          concat(
              RUNNER.packages,
              List.of("dev.faultline.grader.process"),
              List.of("com.google.googlejavaformat", "com.google.common", "org.commonmark")),
          TESTING,
          Jdk.ALL);

  static final BuildModule CONTENT =
      new BuildModule(
          "content",
          List.of("dev.faultline.content", "dev.faultline.diagram"),
          concat(
              SIMULATION,
              JUDGE.packages,
              List.of(
                  "dev.faultline.sql",
                  "com.github.benmanes.caffeine.cache",
                  "com.vladsch.flexmark",
                  "org.nibor.autolink",
                  "org.mozilla.universalchardet",
                  "org.yaml.snakeyaml",
                  "org.owasp.html",
                  "org.fife")),
          concat(TESTING, List.of("com.networknt.schema", "tools.jackson"), List.of()),
          Jdk.ALL);

  /// Its tests render the templates.
  static final BuildModule FRONTEND =
      new BuildModule(
          "frontend",
          List.of("dev.faultline.frontend"),
          List.of(),
          concat(TESTING, List.of("org.springframework", "org.thymeleaf"), List.of()),
          Jdk.ALL);

  /// Owns all remaining packages.
  static final BuildModule BACKEND =
      new BuildModule("backend", List.of("dev.faultline"), List.of(""), List.of(), Jdk.ALL);

  /// A package belongs to the first module that covers it.
  static final List<BuildModule> ALL =
      List.of(
          TEST_SELECTION,
          SIMULATOR,
          SPRING,
          ENGINES,
          OAUTH2,
          SQL,
          RUNTIME,
          RUNNER,
          JUDGE,
          LAYOUT,
          CONTENT,
          FRONTEND,
          BACKEND);

  /// The allowed part of the JDK.
  enum Jdk {
    /// The module `java.base`.
    BASE,
    ALL
  }

  /// Reads the compiled classes of all modules and of their tests. Library classes are known only
  /// by name, because reading them too takes much longer.
  static JavaClasses readClasses() {
    List<Path> folders =
        ALL.stream()
            .flatMap(module -> Stream.of("classes", "test-classes").map(module.target()::resolve))
            .filter(Files::isDirectory)
            .toList();
    return ArchConfiguration.withThreadLocalScope(configuration -> {
      configuration.setResolveMissingDependenciesFromClassPath(false);
      // The build copies two libraries among the classes of the engine spring.
      return new ClassFileImporter()
          .withImportOption(
              it -> !it.contains("/dev/faultline/copied/") && !it.contains("/org/luaj/"))
          .importPaths(folders);
    });
  }

  Path target() {
    return Tree.root().resolve(folder).resolve("target");
  }

  /// The module whose folder `type` was read from.
  static BuildModule of(JavaClass type) {
    String source = type.getSource().orElseThrow().getUri().getPath();
    return ALL.stream()
        .filter(module -> source.contains("/" + module.folder + "/target/"))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no module for " + source));
  }

  static boolean isTest(JavaClass type) {
    return type.getSource().orElseThrow().getUri().getPath().contains("/target/test-classes/");
  }

  /// Whether a class of this module may use `type`.
  boolean mayUse(JavaClass type, boolean test) {
    JavaClass element = type.getBaseComponentType();
    String name = element.getPackageName();
    return element.isPrimitive()
        || owns(name)
        || covers(uses, name)
        || name.equals("org.jspecify.annotations")
        || isAllowedJdkPackage(name)
        || (test && covers(inTests, name));
  }

  /// Whether classes of package `name` belong to this module.
  boolean owns(String name) {
    return ALL.stream()
        .filter(module -> covers(module.packages, name))
        .findFirst()
        .filter(this::equals)
        .isPresent();
  }

  private boolean isAllowedJdkPackage(String packageName) {
    Stream<Module> modules =
        switch (jdk) {
          case BASE -> Stream.of(Object.class.getModule());
          case ALL -> ModuleLayer.boot().modules().stream();
        };
    return modules.anyMatch(module -> module.getPackages().contains(packageName));
  }

  private static boolean covers(List<String> packages, String name) {
    return packages.stream()
        .anyMatch(
            prefix -> prefix.isEmpty() || name.equals(prefix) || name.startsWith(prefix + "."));
  }

  private static List<String> concat(List<String> first, List<String> second, List<String> third) {
    return Stream.of(first, second, third).flatMap(List::stream).toList();
  }

  @Override
  public String toString() {
    return folder;
  }
}
