package dev.faultline.learning.exercise.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.content.model.Language;
import dev.faultline.grader.SourceBundle;
import dev.faultline.grader.SourceFile;
import dev.faultline.tidy.Shipped;
import dev.faultline.tidy.Tree;
import java.io.File;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.test.util.ReflectionTestUtils;

/// The project of a Spring exercise, compiled and run with only its own jars and other people's.
@Tag("integration")
class SpringProjectTest {

  private static final String EXERCISE = "isolation-locks/flash-sale";
  private static final int SCHEDULES = 100;

  @TempDir private Path folder;

  @Test
  void searchFailsTheStarterWithItsStepsAndPassesTheReference() throws Exception {
    Path project = unpack();

    assertThatThrownBy(() -> search(project, "rush"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("MyFlashSale.java:", "UPDATE items SET stock", "<--");

    SourceFile reference = Shipped.catalogue().exercise(EXERCISE).orElseThrow().reference();
    for (SourceFile file : SourceBundle.split(reference)) {
      Files.writeString(project.resolve(SpringBootFiles.pathOf(file.name())), file.text());
    }
    // This family needs the reference's schema.
    search(project, "second-click");
  }

  @Test
  void librariesHaveTheVersionsOfTheRootPom() throws IOException {
    String root = Files.readString(Tree.root().resolve("pom.xml"));
    String pom = Files.readString(unpack().resolve("pom.xml"));

    for (String library : List.of("spring-boot", "jedis-mock", "asm")) {
      String version = root.replaceFirst("(?s).*?<" + library + "\\.version>([^<]*).*", "$1");
      assertThat(pom).as(library).contains("<version>" + version + "</version>");
    }
  }

  private Path unpack() throws IOException {
    ProjectZip.starter(EXERCISE, Language.EN).unpackInto(folder);
    return folder.resolve("isolation-locks-flash-sale");
  }

  private static void search(Path project, String family) throws Exception {
    Path classes = Files.createTempDirectory(project.getParent(), "classes");
    Files.copy(project.resolve("src/main/resources/schema.sql"), classes.resolve("schema.sql"));
    List<String> libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(it -> it.endsWith(".jar"))
            .filter(it -> !Path.of(it).getFileName().toString().matches("(faultline|logback|h2).*"))
            .toList();
    ClassLoader ours = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = ProjectZip.compile(project, classes, libraries)) {
      Thread.currentThread().setContextClassLoader(loader);
      Object test = BeanUtils.instantiateClass(loader.loadClass("SearchTest"));
      ReflectionTestUtils.invokeMethod(
          test, "everyPropertyHolds", "", family, SCHEDULES, new long[0]);
    } finally {
      Thread.currentThread().setContextClassLoader(ours);
    }
  }
}
