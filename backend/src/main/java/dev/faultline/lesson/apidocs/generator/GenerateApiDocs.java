package dev.faultline.lesson.apidocs.generator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Run by the build: makes the documentation of the learner API from its sources, one file in JSON
/// for each engine, so that what an editor and a page say of the API is what its Javadoc says.
///
/// Arguments: the source folders of the simulator and of the engines, and the folder to write to.
final class GenerateApiDocs {

  private static final String COMMON = "dev/faultline/api";
  private static final String ENGINES = "dev/faultline/engine";
  private static final String CUSTOM = "dev/faultline/custom";

  private GenerateApiDocs() {}

  public static void main(String[] arguments) throws IOException {
    Path simulator = Path.of(arguments[0]);
    Path output = Path.of(arguments[2]);
    Files.createDirectories(output);
    Path common = simulator.resolve(COMMON);
    List<Path> engines;
    try (Stream<Path> folders = Files.list(Path.of(arguments[1], ENGINES))) {
      engines =
          folders.filter(folder -> Files.isDirectory(folder.resolve("api"))).sorted().toList();
    }
    for (Path engine : engines) {
      write(output, engine.getFileName().toString(), engine.resolve("api"), common);
    }
    Path custom = simulator.resolve(CUSTOM);
    write(output, ApiDocs.CUSTOM, custom.resolve("api"), common);
    write(output, ApiDocs.SPEC, custom.resolve("spec"), custom.resolve("api"), common);
  }

  private static void write(Path output, String name, Path... packages) throws IOException {
    List<String> sources = new ArrayList<>();
    for (Path folder : packages) {
      for (Path file : filesOf(folder)) {
        sources.add(Files.readString(file));
      }
    }
    ApiDocs docs = ApiReader.parse(name, sources, /* isStrict= */ true);
    check(docs);
    Files.writeString(output.resolve(name + ".json"), ApiDocsJson.of(docs));
  }

  private static void check(ApiDocs docs) {
    Set<String> names = new HashSet<>();
    for (ApiDocs.ApiType type : docs.types()) {
      if (!names.add(type.name())) {
        throw new IllegalStateException(
            "the name " + type.name() + " stands for two types of one API: rename one of them");
      }
      if (type.html().isEmpty()) {
        throw new IllegalStateException(
            type.packageName() + "." + type.name() + " has no `///` comment: write one");
      }
    }
  }

  private static List<Path> filesOf(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
  }
}
