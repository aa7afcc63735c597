package dev.faultline.testing.changed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/// Writes and compiles a small checkout, with the modules `core` and `web`.
final class SampleProject {

  private final Path root;
  private final List<String> files = new ArrayList<>();

  SampleProject(Path root) throws IOException {
    this.root = root;
    write("pom.xml", "<module>core</module>\n<module>web</module>\n");
  }

  Path write(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /// @param sourceSet `main` or `test`
  /// @param className with its package
  void add(String module, String sourceSet, String className, String code) throws IOException {
    String path =
        "%s/src/%s/java/%s.java".formatted(module, sourceSet, className.replace('.', '/'));
    String packageName = className.substring(0, className.lastIndexOf('.'));
    files.add(write(path, "package " + packageName + ";\n" + code).toString());
  }

  /// Every class goes into all class folders. [Project] keeps it only where it has a source.
  Project compile() throws IOException {
    for (String module : List.of("core", "web")) {
      for (String output : List.of("classes", "test-classes")) {
        List<String> arguments = new ArrayList<>(files);
        Path folder = root.resolve(module).resolve("target").resolve(output);
        arguments.addAll(List.of("-proc:none", "-d", folder.toString()));
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, arguments.toArray(String[]::new))).isZero();
      }
    }
    return Project.read(root);
  }
}
