package dev.faultline.sim.compatibility;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// The stable packages outside this module: `runtime.api`, and the `api` of each built-in exercise.
/// The latter all have the same name, so they are compiled as `exercise.LESSON_EXERCISE.api`.
final class ApiSources {

  private ApiSources() {}

  /// Compiles the packages of `project` into `classes`. The loader also finds this module's types.
  static URLClassLoader compile(Path project, Path classes) throws IOException {
    List<JavaFileObject> sources = new ArrayList<>();
    for (Path file : apiFiles(project.resolve("sandboxes/runtime/src/main/java"))) {
      sources.add(SimpleJavaFileObject.forSource(file.toUri(), Files.readString(file)));
    }
    for (Path file : apiFiles(project.resolve("content/lessons"))) {
      String folder = file.subpath(file.getNameCount() - 4, file.getNameCount() - 2).toString();
      String exercise = folder.replaceFirst("^\\d+-", "").replaceAll("\\W", "_");
      String source =
          Files.readString(file)
              .replaceAll(
                  "(?m)^(package|import|import static) api\\b",
                  "$1 " + ApiSignature.ROOT + "exercise." + exercise + ".api");
      sources.add(SimpleJavaFileObject.forSource(file.toUri(), source));
    }
    List<String> options = List.of("-proc:none", "-d", classes.toString());
    if (!ToolProvider.getSystemJavaCompiler()
        .getTask(null, null, null, options, null, sources)
        .call()) {
      throw new IllegalStateException("The api packages of " + project + " do not compile");
    }
    return new URLClassLoader(
        new URL[] {classes.toUri().toURL()}, ApiSources.class.getClassLoader());
  }

  private static List<Path> apiFiles(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(it -> it.toString().matches(".*/api/\\w+\\.java")).toList();
    }
  }
}
