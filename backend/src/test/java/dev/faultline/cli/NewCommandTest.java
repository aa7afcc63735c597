package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentFolders;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.cache.DiskCache;
import dev.faultline.tidy.Shipped;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class NewCommandTest {

  private static final String SHIPPED = Shipped.CONTENT.toString();

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "new lesson paxos                  | the lesson 'paxos' already exists",
        "new lesson x                      | PART/x",
        "new lesson consensus/Quorum       | the lesson 'Quorum' is not a valid id",
        "new lesson a/b/c                  | neither a lesson's id nor PART/ID",
        "new exercise paxos                | not of the form LESSON/NAME",
        "new exercise zab/a                | no lesson 'zab' is written",
        "new puzzle paxos                  | not of the form LESSON/NAME",
        "new puzzle paxos/a --of last-line | it has: acceptor",
        "new puzzle paxos/a --role node    | new puzzle does not accept --role",
        "new exercise paxos/../a           | not of the form LESSON/NAME",
        "new exercise paxos/figures        | cannot be called 'figures'",
        "new exercise paxos/a --engine Ab  | engine name 'Ab' is not of the form",
        "new exercise paxos/a --engine nosuch | there is no engine 'nosuch'",
        "new exercise paxos/a --engine nosuch | exercises so far use: cache (role admission), ",
        "new exercise paxos/a --engine custom-1 | with --custom",
        "new exercise paxos/a --custom --template x | one of [service, replicated, function, unique-ids,",
        "new exercise paxos/a --custom --role x | does not accept --role",
        "new puzzle paxos/a --custom | only new exercise",
        "new exercise paxos/a --role king  | has no role 'king'; it has: acceptor"
      })
  void invalidArgumentsPrintReason(String line, String message) {
    int code = run(SHIPPED, line.split(" "));

    assertThat(err()).startsWith("faultline: ").contains(message);
    assertThat(code).isEqualTo(ExitCode.USAGE);
    assertThat(out()).isEmpty();
  }

  @Test
  void plannedLessonStaysInItsPart() throws IOException {
    Files.writeString(
        folder.resolve("outline.yaml"),
        """
        parts:
          - id: course
            zh: 课程
            en: Course
            lessons:
              - { id: one, zh: 一, en: One }
        """);

    int code = run(folder.toString(), "new", "lesson", "other/one");

    assertThat(err()).startsWith("faultline: ").contains("is planned in the part 'course'");
    assertThat(code).isEqualTo(ExitCode.USAGE);
    assertThat(out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "..",
        "../up",
        "/etc/x",
        "a b",
        "a\nb",
        "a\u0000b",
        "a'b",
        "a}, {id: b",
        "-a",
        "a-",
        "a--b",
        "A",
        "é",
        "周",
        "",
        "x.md",
        "a\\b",
        "{{id}}",
        "a\u202eb",
        "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
      })
  void invalidIdIsRejectedWithoutWriting(String name) throws Exception {
    for (String kind : List.of("lesson", "exercise", "puzzle", "engine")) {
      String id = List.of("exercise", "puzzle").contains(kind) ? "week-one/" + name : name;
      List<String> args = new ArrayList<>(List.of("new"));
      if (!kind.equals("engine")) {
        args.addAll(List.of("--content", folder.toString()));
      }
      args.addAll(List.of("--", kind, id));

      assertThat(run(args)).as(kind).isEqualTo(ExitCode.USAGE);
    }

    assertThat(err().codePoints().filter(c -> c != '\n').noneMatch(Character::isISOControl))
        .isTrue();
    try (var files = Files.list(folder)) {
      assertThat(files).isEmpty();
    }
  }

  @Test
  void printsWrittenFilesAndNextSteps() {
    int code = run(folder.toString(), "new", "lesson", "course/week-one");

    assertThat(code).isZero();
    assertThat(out())
        .contains("wrote    " + folder.resolve("outline.yaml"))
        .contains("wrote    " + folder.resolve("lessons/1-course/01-week-one/lesson.zh.md"))
        .contains("Next:", "./faultline check --content " + folder);
  }

  @Test
  void nextStepsShellQuoteTheFolder() {
    Path own = folder.resolve("Ada's lessons");

    run(own.toString(), "new", "lesson", "course/week-one");

    assertThat(out()).contains("--content '" + folder + "/Ada'\\''s lessons'");
  }

  @Test
  void checkListsRemainingPlaceholders() throws Exception {
    run(folder.toString(), "new", "lesson", "course/week-one");
    Path lesson = folder.toRealPath().resolve("lessons/1-course/01-week-one");

    assertThat(run(folder.toString(), "check", "week-one")).as(err()).isZero();

    assertThat(out())
        .contains("the lessons are valid")
        .contains(lesson.resolve("lesson.en.md") + ":3: still to be written: this and 17 more")
        .contains(lesson.resolve("lesson.zh.md") + ":3: still to be written: this and 17 more");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lesson.zh.md", "lesson.en.md"})
  void fileWithoutPlaceholdersIsNotListed(String name) throws Exception {
    run(folder.toString(), "new", "lesson", "course/week-one");
    Path text = folder.resolve("lessons/1-course/01-week-one").resolve(name);
    String written =
        Files.readString(text)
            .replace("To be written: ", "")
            .replace("待写：", "")
            .replace(" (to be replaced by the works that this lesson rests on)", "")
            .replace("（换成本课真正依据的文献）", "");
    Files.writeString(text, written);

    assertThat(run(folder.toString(), "check")).as(err()).isZero();

    assertThat(out()).contains("still to be written").doesNotContain(name + ":");
  }

  @Test
  void importedLessonInOneLanguageTakesAnExercise() throws Exception {
    Path note = Files.writeString(folder.resolve("重试.md"), "# 重试\n\n![图](C:\\a.png)\n\n正文。\n");
    String own = folder.resolve("own").toString();

    assertThat(run(own, "import", note.toString(), "--prefix", "ds")).as(err()).isZero();
    assertThat(out()).contains("重试.md:3: 图片“C:\\a.png”不在源文件夹中");
    String id = out().replaceAll("(?s).*/zh/lessons/(\\S+).*", "$1");

    assertThat(run(own, "new", "exercise", id + "/a", "--engine", "remote", "--role", "call"))
        .as(err())
        .isZero();
    assertThat(
            CourseCatalogue.load(
                    ContentFolders.of(Path.of(SHIPPED), Path.of(own)), DiskCache.shared())
                .exercise(id + "/a"))
        .isPresent();
  }

  @Test
  void titlesAreEscapedInYaml() throws Exception {
    run(
        folder.toString(),
        "new",
        "lesson",
        "course/week-one",
        "--title-zh",
        "第一周：“日志”",
        "--title-en",
        "Logs: { a, \"b\" } # c");

    assertThat(Files.readString(folder.resolve("outline.yaml")))
        .contains("zh: \"第一周：“日志”\"", "en: \"Logs: { a, \\\"b\\\" } # c\" }");
    assertThat(run(folder.toString(), "check")).as(err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "a\nb", "a\u0007b", "a\u202eb"})
  void rejectsBlankOrControlCharacterTitle(String title) {
    int code = run(folder.toString(), "new", "lesson", "course/x", "--title-en", title);

    assertThat(code).isEqualTo(ExitCode.USAGE);
    assertThat(err()).contains("the title");
  }

  private int run(String content, String... args) {
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(List.of("--content", content));
    return run(all);
  }

  private int run(List<String> args) {
    CommandOutput console =
        new CommandOutput(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    System.setProperty("faultline.home", "..");
    try {
      return Main.run(args, console).orElseThrow();
    } finally {
      System.clearProperty("faultline.home");
    }
  }

  private String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private String err() {
    return err.toString(StandardCharsets.UTF_8);
  }
}
