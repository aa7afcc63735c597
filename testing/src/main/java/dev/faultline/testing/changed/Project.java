package dev.faultline.testing.changed;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A compiled checkout.
///
/// @param modules their folders; each depends only on earlier ones
record Project(Path root, List<String> modules, List<CompiledClass> classes) {

  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

  Project {
    modules = List.copyOf(modules);
    classes = List.copyOf(classes);
  }

  static Project read(Path root) throws IOException {
    String pom = Files.readString(root.resolve("pom.xml"));
    List<String> modules = MODULE.matcher(pom).results().map(it -> it.group(1)).toList();
    List<CompiledClass> classes = new ArrayList<>();
    for (String module : modules) {
      classes.addAll(readClasses(root, module + "/target/classes", module + "/src/main/java/"));
      classes.addAll(
          readClasses(root, module + "/target/test-classes", module + "/src/test/java/"));
    }
    return new Project(root, modules, classes);
  }

  Optional<String> moduleOf(String path) {
    return modules.stream().filter(module -> path.startsWith(module + "/")).findFirst();
  }

  /// The source files of the classes that Maven runs as tests, from the module `first` on.
  List<String> testsFrom(String first) {
    List<String> later = modules.subList(modules.indexOf(first), modules.size());
    return classes.stream()
        .map(CompiledClass::source)
        .filter(source -> isTest(source) && later.contains(moduleOf(source).orElseThrow()))
        .distinct()
        .toList();
  }

  /// The classes named `…Suite` belong to the full tier, which `--changed` never runs.
  static boolean isTest(String source) {
    return source.contains("/src/test/java/") && source.endsWith("Test.java");
  }

  /// Omits the classes without a source, such as copied libraries.
  private static List<CompiledClass> readClasses(Path root, String output, String sources)
      throws IOException {
    Path folder = root.resolve(output);
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    List<CompiledClass> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".class")).sorted().toList()) {
        ClassModel model = ClassFile.of().parse(file);
        model
            .findAttribute(Attributes.sourceFile())
            .map(it -> sources + folder.relativize(file).resolveSibling(it.sourceFile().toString()))
            .filter(source -> Files.exists(root.resolve(source)))
            .ifPresent(source -> classes.add(new CompiledClass(source, model)));
      }
    }
    return List.copyOf(classes);
  }
}
