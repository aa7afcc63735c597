package dev.faultline.teaching.authoring.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.CourseContent;
import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.teaching.authoring.edit.LessonCopier;
import dev.faultline.tidy.Shipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
class BuiltInValidationsTest {
  /// A built-in role, a puzzle with patches, a Spring service, and a milestone that inherits files.
  private static final List<String> SAMPLE =
      List.of("rpc", "paxos", "isolation-locks", "replicated-store");

  private final CourseCatalogue site = Shipped.catalogue();
  private final BuiltInValidations known = new BuiltInValidations(site.lessons());
  private final Path directory;

  BuiltInValidationsTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void noUnchangedCopyOfALessonIsValidatedAgain() throws IOException {
    List<Lesson> lessons =
        Boolean.getBoolean("faultline.full")
            ? site.lessons()
            : SAMPLE.stream().map(it -> site.lesson(it).orElseThrow()).toList();
    for (Lesson original : lessons) {
      CourseCatalogue copy = copy(original, it -> it);

      assertThat(copy.exercises()).hasSameSizeAs(original.exercises());
      assertThat(copy.exercises().stream().filter(it -> !known.cover(it)).map(it -> it.id()))
          .isEmpty();
      assertThat(copy.puzzles().stream().filter(it -> !known.cover(it)).map(it -> it.id()))
          .isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      textBlock =
          """
          hidden: \\d+ → hidden: 3
          steps: \\d+ → steps: 77777
          breaks: done-means-paid → breaks: gets-done
          """)
  void copyWithOtherGradingIsValidated(String setting, String edited) throws IOException {
    CourseCatalogue copy =
        copy(site.lesson("rpc").orElseThrow(), it -> it.replaceAll(setting, edited));

    assertThat(copy.exercises()).anyMatch(it -> !known.cover(it));
  }

  private CourseCatalogue copy(Lesson original, UnaryOperator<String> edit) throws IOException {
    Path root = Files.createTempDirectory(directory, "course");
    Files.writeString(
        root.resolve("outline.yaml"),
        "parts: [{ id: mine, en: Mine, lessons: [{ id: my-copy, en: Copy }] }]\n");
    for (Map.Entry<String, String> file :
        new LessonCopier(site)
            .copy(original, Language.EN, _ -> Optional.empty())
            .texts()
            .entrySet()) {
      Path path = root.resolve("lessons/mine/my-copy").resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(
          path, file.getKey().endsWith(".yaml") ? edit.apply(file.getValue()) : file.getValue());
    }
    CourseContent content = CourseContent.read(root, site, ContentNamespace.draft(new UUID(1, 1)));
    assertThat(content.errors()).isEmpty();
    return content.catalogue();
  }
}
