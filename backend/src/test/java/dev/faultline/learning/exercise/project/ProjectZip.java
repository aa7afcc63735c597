package dev.faultline.learning.exercise.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.infrastructure.web.HtmlTemplateRenderer;
import dev.faultline.learning.access.MilestoneChain;
import dev.faultline.tidy.Shipped;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.tools.ToolProvider;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.platform.commons.JUnitException;
import org.opentest4j.AssertionFailedError;

/// The archive of an exercise's Maven project.
public class ProjectZip {

  /// The folder of the project of `paxos/acceptor`.
  public static final String ROOT = "paxos-acceptor/";

  private static final ProjectDownloadService PROJECTS =
      new ProjectDownloadService(HtmlTemplateRenderer.create(/* isAuthoring= */ false).messages());

  private final byte[] zip;

  protected ProjectZip(byte[] zip) {
    this.zip = zip;
  }

  /// Builds the project that a guest gets for the built-in exercise `id`, without a server.
  public static ProjectZip starter(String id, Language language) {
    Exercise exercise = Shipped.catalogue().exercise(id).orElseThrow();
    ProjectContents contents =
        ProjectContents.of(exercise, new MilestoneChain(Shipped.catalogue()), _ -> true);
    return new ProjectZip(PROJECTS.build(exercise.starter(language), contents, language));
  }

  public byte[] zip() {
    return zip;
  }

  /// Files by path; those of jars too, as `JAR!PATH`.
  public Map<String, byte[]> files() {
    Map<String, byte[]> files = new LinkedHashMap<>();
    unzip(zip)
        .forEach((path, content) -> {
          files.put(path, content);
          if (path.endsWith(".jar")) {
            unzip(content).forEach((inner, bytes) -> files.put(path + "!" + inner, bytes));
          }
        });
    return files;
  }

  /// A file below the project's folder.
  public String text(String path) {
    return new String(
        Objects.requireNonNull(files().get(ROOT + path), path), StandardCharsets.UTF_8);
  }

  /// Puts the files below `folder` and returns the project's folder.
  public Path unpackInto(Path folder) throws IOException {
    for (Map.Entry<String, byte[]> file : unzip(zip).entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue());
    }
    return folder.resolve(ROOT);
  }

  /// Compiles the project in `folder`, and loads it with only its own jars and JUnit's.
  public static URLClassLoader compile(Path folder) throws Exception {
    return compile(folder, folder, List.of());
  }

  /// The same with further `libraries`, and into the folder `classes`.
  static URLClassLoader compile(Path folder, Path classes, List<String> libraries)
      throws Exception {
    List<String> classPath = files(folder, "(?!.*-sources).*\\.jar");
    classPath.add(classes.toString());
    classPath.addAll(libraries);
    for (Class<?> type :
        List.of(
            Test.class,
            Arguments.class,
            JUnitException.class,
            AssertionFailedError.class,
            API.class)) {
      classPath.add(
          Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
    }
    List<String> arguments = files(folder, ".*\\.java");
    arguments.addAll(
        List.of(
            "-parameters",
            "-d",
            classes.toString(),
            "-cp",
            String.join(File.pathSeparator, classPath)));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    List<URL> urls = new ArrayList<>();
    for (String entry : classPath) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private static List<String> files(Path folder, String pattern) throws IOException {
    try (Stream<Path> walk = Files.walk(folder)) {
      return new ArrayList<>(walk.map(Path::toString).filter(it -> it.matches(pattern)).toList());
    }
  }

  public static Map<String, byte[]> unzip(byte[] archive) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        files.put(entry.getName(), zip.readAllBytes());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return files;
  }
}
