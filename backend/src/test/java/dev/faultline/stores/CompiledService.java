package dev.faultline.stores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.spring.LocalService;
import dev.faultline.engine.spring.SpringEngine;
import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.engine.spring.Stores;
import dev.faultline.grader.CustomSources;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.SourceBundle;
import dev.faultline.grader.SourceFile;
import dev.faultline.sim.Engine;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.metering.StrategyLoader;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/// A solution of a Spring exercise that runs in this process, outside the jail.
record CompiledService(ExerciseSpec spec, Engine engine, Strategy service) {

  /// Compiles `source` below `folder`.
  static CompiledService of(ExerciseSpec spec, String source, Path folder)
      throws IOException, ReflectiveOperationException {
    Path authors = folder.resolve(spec.id());
    Engine engine = new SpringEngine();
    ClassLoader api = CompiledService.class.getClassLoader();
    if (spec.custom().isPresent()) {
      if (!Files.exists(authors)) {
        CustomSources custom = spec.custom().orElseThrow();
        List<SourceFile> files = new ArrayList<>(custom.api());
        files.addAll(SourceBundle.split(new SourceFile("Spec.java", custom.spec().text())));
        compile(files, authors, authors);
      }
      api = new URLClassLoader(new URL[] {authors.toUri().toURL()}, api);
      Strategy specs = StrategyLoader.factory(api.loadClass("Spec"));
      engine = new SpringEngine().load(spec.engine(), 1, specs).engine();
    }
    Path classes = Files.createTempDirectory(folder, "service");
    compile(
        SourceBundle.split(new SourceFile(spec.className() + ".java", source)), authors, classes);
    return new CompiledService(spec, engine, LocalService.load(classes, spec.className(), api));
  }

  private static void compile(List<SourceFile> files, Path authors, Path classes)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-parameters", "-nowarn", "-encoding", "UTF-8"));
    for (SourceFile file : files) {
      Path path = classes.resolve(file.name());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.text());
      if (file.name().endsWith(".java")) {
        arguments.add(path.toString());
      }
    }
    String classPath =
        SpringSubmission.classPath().stream()
            .map(it -> it + File.pathSeparator)
            .collect(Collectors.joining("", "", authors.toString()));
    arguments.addAll(List.of("-cp", classPath, "-d", classes.toString()));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
  }

  CompiledService on(Stores stores) {
    stores.attach(service);
    return this;
  }

  RunResult run(String family, long seed) {
    return engine.run(
        new Scenario(spec.role(), family, seed), service, new RunOptions(spec.stepBudget(), true));
  }
}
