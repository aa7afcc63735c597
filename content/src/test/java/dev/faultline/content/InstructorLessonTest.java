package dev.faultline.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.model.LessonBlock;
import dev.faultline.content.model.LessonText;
import dev.faultline.content.parsing.GlossaryReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What an instructor may leave out: a language, the front matter, and heading ids.
class InstructorLessonTest {

  @TempDir private Path directory;
  private ContentFolder builtIn;
  private InstructorFolder instructor;

  @BeforeEach
  void makeEnglishOnlyFolder() throws IOException {
    builtIn = new ContentFolder(directory.resolve("built-in"));
    instructor = new InstructorFolder(directory.resolve("mine"));
    instructor.outline(
        "  - { id: week-one, en: Week, lessons: [{ id: my-lesson, en: Outline title }] }\n");
    Files.delete(instructor.root.resolve(InstructorFolder.ZH));
  }

  @Test
  void oneTextServesBothLanguagesWithTheirOwnLinks() {
    instructor.write(InstructorFolder.EN, "See [this](lesson:first).\n");

    LessonText chinesePage = lesson().text(Language.ZH);

    assertThat(chinesePage.language()).isEqualTo(Language.EN);
    assertThat(chinesePage.title()).isEqualTo("Outline title");
    assertThat(chinesePage.summary()).isEmpty();
    assertThat(chinesePage.blocks().toString()).contains("/zh/lessons/first");
    assertThat(instructor.load(builtIn).parts().getLast().title().zh()).isEqualTo("Week");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# 1. Q&A on *Raft*\n\nText.\n",
        "\n# 1. Q&A on `Raft` {#raft}\nText.\n",
        "Q&A on Raft\n===\n\nText.\n",
        "---\n---\n# Q&A on Raft\n\nText.\n",
        "---\n{ layout: post,\n title: Q&A on Raft }\n---\nText.\n",
        "---\ntags: #raft\naliases:\n- a，b\ntitle:\nlayout: {{ x\n---\n# Q&A on Raft\n\nText.\n",
        "---\ntitle: Q&A on Raft\nnav:\n  title: Other\n...\n# Q&A on Raft\n\nText.\n"
      })
  void leadingHeadingBecomesTheTitle(String markdown) {
    instructor.write(InstructorFolder.EN, markdown);

    LessonText text = lesson().text(Language.EN);

    assertThat(text.title()).matches("(1\\. )?Q&A on Raft");
    assertThat(text.blocks()).containsExactly(new LessonBlock.Prose("<p>Text.</p>\n"));
  }

  @Test
  void leadingRuleIsNotFrontMatter() {
    instructor.write(InstructorFolder.EN, "---\n\nFirst.\n\n---\n\nSecond.\n");

    assertThat(lesson().text(Language.EN).blocks().toString()).contains("First.", "Second.");
  }

  @Test
  void errorIsReportedOnceWithItsLine() {
    instructor.write(
        InstructorFolder.EN, "---\nafter: nowhere\n---\n# Title\n\n[a](lesson:nowhere)\n");

    assertThat(instructor.problems(builtIn))
        .extracting(problem -> problem.file() + ":" + problem.line())
        .containsExactly(InstructorFolder.EN + ":2", InstructorFolder.EN + ":6");
  }

  @Test
  void chineseAuthorGetsChineseMessagesAboutEveryFile() {
    instructor
        .move(InstructorFolder.EN, InstructorFolder.ZH)
        .write("outline.yaml", "zzz: 1\nparts: []\n");

    assertThat(instructor.problems(builtIn))
        .isNotEmpty()
        .allMatch(it -> it.toString().matches(".*\\p{IsHan}.*"));
  }

  @Test
  void folderWithoutAnyTextIsReported() {
    instructor.move(InstructorFolder.EN, InstructorFolder.LESSON + "lesson.md");

    instructor.expect(builtIn, "lessons/1-week-one/01-my-lesson", 1, "the lesson has no text");
  }

  @Test
  void warningDoesNotStopLoadingAndSurvivesTheCache() {
    instructor.write(InstructorFolder.EN, "---\ntitle: A\n---\n[a](#nowhere)\n");

    for (int load = 0; load < 2; load++) {
      assertThat(instructor.load(builtIn).warnings())
          .extracting(ContentProblem::line)
          .containsExactly(4);
    }
  }

  @Test
  void draftIsOnlyPlannedUntilItsMarkIsRemoved() {
    for (String mark : List.of("draft: true", "Draft: 'yes' # later", "published: false")) {
      instructor.write(InstructorFolder.EN, "---\n" + mark + "\n---\nThe answer is 42.\n");

      CourseCatalogue catalogue = instructor.load(builtIn);

      assertThat(catalogue.lesson("my-lesson")).isEmpty();
      assertThat(catalogue.warnings().getFirst().toString())
          .contains("lesson.en.md:2: warning: '" + mark + "' keeps this lesson from being shown");
    }
    instructor.write(InstructorFolder.EN, "---\ndraft: false\n---\ndraft: true\n");
    assertThat(instructor.load(builtIn).lesson("my-lesson")).isPresent();
  }

  @Test
  void exerciseAndGlossaryNeedOneLanguage() {
    String yaml =
        builtIn.read(ContentFolder.EXERCISE).replaceAll("zh: [^,\n]+, |  zh: \\|\n.*\n", "");
    instructor
        .write(InstructorFolder.LESSON + "game/exercise.yaml", yaml)
        .write(InstructorFolder.EN, "A quorum.\n\n:::exercise game\n")
        .write(
            GlossaryReader.FILE,
            "terms:\n  - { id: quorum, en: [quorum], about: { en: Most. } }\n");
    for (String name : new String[] {"Starter", "Reference", "wrong/Forgets", "right/Slow"}) {
      instructor.write(InstructorFolder.LESSON + "game/" + name + ".java", ContentFolder.JAVA);
    }

    Exercise exercise = lesson().exercises().getFirst();

    assertThat(exercise.title().zh()).isEqualTo("Game");
    assertThat(exercise.taskHtml().zh()).startsWith("<div lang=\"en\"><p>Write");
    assertThat(exercise.taskHtml().en()).startsWith("<p>Write");
    assertThat(lesson().text(Language.ZH).blocks().toString()).contains("/zh/glossary#quorum");
  }

  @Test
  void otherFilesAndFoldersAreNotExercises() {
    instructor
        .write(InstructorFolder.LESSON + "assets/a.png", "")
        .write(InstructorFolder.LESSON + "My code/example.yaml", "")
        .write(InstructorFolder.LESSON + "figures/unused.svg", "")
        .write(InstructorFolder.LESSON + "slides.pdf", "");

    assertThat(instructor.problems(builtIn)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Reference.java", "exercise.yml", "excercise.yaml", "exercise.yaml.txt"})
  void exerciseWithoutItsYamlIsStillReported(String file) {
    instructor.write(InstructorFolder.LESSON + "game/" + file, "");

    instructor.expect(builtIn, InstructorFolder.LESSON + "game", 1, "has no exercise.yaml");
  }

  @Test
  void builtInLessonStillNeedsBothLanguages() {
    assertThat(builtIn.delete(ContentFolder.ZH).problems()).isNotEmpty();
  }

  @Test
  void standaloneFolderIsAnInstructorsFolder() {
    builtIn.delete(ContentFolder.ZH).replace("outline.yaml", "parts:", "standalone: true\nparts:");

    assertThat(builtIn.problems()).isEmpty();
  }

  private Lesson lesson() {
    return instructor.load(builtIn).lesson("my-lesson").orElseThrow();
  }
}
