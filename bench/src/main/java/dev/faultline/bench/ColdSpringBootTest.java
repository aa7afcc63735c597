package dev.faultline.bench;

import dev.faultline.content.model.Exercise;
import dev.faultline.engine.spring.SpringEngine;
import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.grader.SourceBundle;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.process.ChildProcessClassPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.FileSystemUtils;

/// The baseline of an engineer without Faultline: a cold `javac`, and then a cold `@SpringBootTest`
/// that calls the reference of *Flash sale* once, on H2. Maven only fetches the libraries, and is
/// not timed.
final class ColdSpringBootTest implements AutoCloseable {

  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <parent>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-parent</artifactId>
          <version>VERSION</version>
          <relativePath/>
        </parent>
        <artifactId>baseline</artifactId>
        <dependencies>LIBRARIES</dependencies>
      </project>
      """;

  private static final List<String> LIBRARIES =
      List.of(
          "org.springframework.boot:spring-boot-starter-jdbc",
          "org.springframework.boot:spring-boot-starter-test",
          "org.junit.platform:junit-platform-launcher",
          "com.h2database:h2");

  private static final String TEST =
      """
      import org.junit.jupiter.api.*;
      import org.junit.platform.engine.discovery.DiscoverySelectors;
      import org.junit.platform.launcher.core.*;
      import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
      import org.springframework.beans.factory.annotation.Autowired;
      import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
      import org.springframework.boot.test.context.SpringBootTest;
      import org.springframework.context.annotation.Configuration;

      @SpringBootTest(
          classes = {SaleTest.Application.class, MyFlashSale.class},
          properties = {"logging.level.root=WARN", "spring.main.banner-mode=off"})
      class SaleTest {
        @Configuration @EnableAutoConfiguration static class Application {}

        @Test
        void sells(@Autowired MyFlashSale sale) {
          Assertions.assertTrue(sale.buy(1, 1));
        }

        public static void main(String[] arguments) {
          var listener = new SummaryGeneratingListener();
          var tests = DiscoverySelectors.selectClass(SaleTest.class);
          LauncherFactory.create()
              .execute(LauncherDiscoveryRequestBuilder.request().selectors(tests).build(), listener);
          listener.getSummary().getFailures().forEach(it -> it.getException().printStackTrace());
          System.exit(listener.getSummary().getTestsSucceededCount() == 1 ? 0 : 1);
        }
      }
      """;

  private final Path folder = Files.createTempDirectory("faultline-bench");
  private final List<String> sources = new ArrayList<>();
  private final String classPath;

  /// The wall-clock times of its two commands.
  record Millis(double compile, double test) {}

  ColdSpringBootTest(Exercise sale) throws IOException, InterruptedException {
    List<String> schema = new ArrayList<>(new SpringEngine().problem(sale.spec().role()).schema());
    for (SourceFile file : SourceBundle.split(sale.reference())) {
      if (file.name().equals(SpringSubmission.SCHEMA_FILE)) {
        schema.add(file.text());
      } else {
        sources.add(Files.writeString(folder.resolve(file.name()), file.text()).toString());
      }
    }
    Files.writeString(folder.resolve(SpringSubmission.SCHEMA_FILE), String.join(";\n", schema));
    sources.add(Files.writeString(folder.resolve("SaleTest.java"), TEST).toString());
    String api = ChildProcessClassPath.of(sale.spec().resolveRole().strategyType()).toString();
    classPath = String.join(File.pathSeparator, folder.toString(), fetchLibraries(), api);
  }

  private String fetchLibraries() throws IOException, InterruptedException {
    StringBuilder dependencies = new StringBuilder();
    for (String library : LIBRARIES) {
      dependencies.append(
          library.replaceFirst(
              "(.*):(.*)",
              "<dependency><groupId>$1</groupId><artifactId>$2</artifactId></dependency>"));
    }
    Path pom = folder.resolve("pom.xml");
    Path list = folder.resolve("libraries.txt");
    Files.writeString(
        pom,
        POM.replace("VERSION", SpringBootVersion.getVersion()).replace("LIBRARIES", dependencies));
    ColdJavacBaseline.run(
        List.of(
            "mvn",
            "-B",
            "-q",
            "-f",
            pom.toString(),
            "dependency:build-classpath",
            "-Dmdep.outputFile=" + list));
    return Files.readString(list).strip();
  }

  Millis run() throws IOException, InterruptedException {
    Path bin = Path.of(System.getProperty("java.home"), "bin");
    List<String> javac =
        new ArrayList<>(List.of(bin.resolve("javac").toString(), "-proc:none", "-cp", classPath));
    javac.addAll(sources);
    long start = System.nanoTime();
    ColdJavacBaseline.run(javac);
    long compiled = System.nanoTime();
    ColdJavacBaseline.run(List.of(bin.resolve("java").toString(), "-cp", classPath, "SaleTest"));
    return new Millis((compiled - start) / 1e6, (System.nanoTime() - compiled) / 1e6);
  }

  @Override
  public void close() throws IOException {
    FileSystemUtils.deleteRecursively(folder);
  }
}
