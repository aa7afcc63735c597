package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.content.ContentFolders;
import dev.faultline.content.model.Exercise;
import dev.faultline.grader.process.JailStatus;
import dev.faultline.infrastructure.web.ServerOptions;
import dev.faultline.learning.exercise.upload.UploadBuilder;
import dev.faultline.tidy.Shipped;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class CommandTest {

  private static final Path CONTENT = Shipped.CONTENT;
  private static final Path ACCEPTOR = CONTENT.resolve("lessons/6-consensus/01-paxos/acceptor");
  private static final String SECRET = "00112233445566778899aabbccddeeff";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "                                  | name a command",
        "dance                             | there is no command 'dance'",
        "replay                            | replay needs one link, token or file",
        "replay a b                        | replay needs one link, token or file",
        "replay X --lang fr                | --lang 'fr' is neither zh nor en",
        "replay no/such.json               | there is no file 'no/such.json'",
        "replay X                          | there is no file 'X', and as a token: the link is invalid",
        "replay AQF_                       | its end is missing",
        "replay AgEAAAAAAAAAAAAAAAAAAAAA   | its version 2 is not known here",
        "replay 0123456789abcdef0123456789abcdef --data nowhere | there is no database in"
            + " 'nowhere'",
        "new                               | new needs a kind and an id",
        "new lesson                        | new needs a kind and an id",
        "new song x                        | not 'song'",
        "new lesson x --engine consensus   | new lesson does not accept --engine",
        "new engine consensus              | there is an engine 'consensus' already",
        "new engine class                  | it is a Java keyword",
        "new engine Lantern                | use only lowercase letters",
        "new engine ../x                   | use only lowercase letters",
        "grade-all paxos/acceptor --csv x  | needs an exercise and a folder",
        "grade-all paxos/acceptor nowhere --csv x | there is no folder 'nowhere'",
        "grade                             | needs an exercise and a file",
        "grade paxos/acceptor              | needs an exercise and a file",
        "grade paxos/acceptor A --colour   | no option '--colour'",
        "grade paxos/acceptor A --secret   | --secret needs a value",
        "grade paxos/acceptor A --lang fr  | --lang 'fr' is neither zh nor en",
        "grade paxos/acceptor A --content nowhere | there is no folder 'nowhere'",
        "grade a b --lang en --lang zh     | --lang is given twice",
        "check --secrets many              | --secrets 'many' is not a whole number in [0, 100000]",
        "check --mutants --json            | --mutants and --json cannot be combined",
        "check --mutants --quick           | --mutants and --quick cannot be combined",
        "check --secrets -1                | --secrets '-1' is not a whole number",
        "serve here                        | serve does not accept 'here'",
        "serve --port 70000                | --port '70000' is not a whole number in [0, 65535]",
        "serve --port                      | --port needs a value",
        "serve --port 1 --port 2           | --port is given twice",
        "serve --host no.such.host.invalid | is not an address of this machine",
        "serve --json                      | there is no option '--json' here"
      })
  void invalidArgumentsPrintUsageError(String line, String message) {
    int code = run(line == null ? List.of() : List.of(line.split(" ")));

    assertThat(err()).startsWith("faultline: ").contains(message);
    assertThat(code).isEqualTo(64);
    assertThat(out()).isEmpty();
  }

  @Test
  void printedLinksNeverNameAWildcardAddress() {
    assertThat(List.of("0.0.0.0", "::", "2001:db8::1", "localhost"))
        .map(ServeCommand::linkHost)
        .containsExactly("127.0.0.1", "[::1]", "[2001:db8::1]", "localhost");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "192.0.2.1", "::"})
  void publicServerNeedsFullJailOrOverride(String host) {
    JailStatus partial = new JailStatus(true, List.of(), List.of("runner: seccomp (errno 22)"));
    JailStatus full = new JailStatus(true, List.of("seccomp"), List.of());

    assertThatThrownBy(() -> ServeCommand.requireLoopbackOrFullJail(on(host, false), () -> partial))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll(host, "--allow-weaker-jail", "runner: seccomp (errno 22)");
    assertThatCode(() -> ServeCommand.requireLoopbackOrFullJail(on(host, false), () -> full))
        .doesNotThrowAnyException();
    assertThatCode(() -> ServeCommand.requireLoopbackOrFullJail(on(host, true), () -> partial))
        .doesNotThrowAnyException();
  }

  @Test
  void containerCheckGivesTheFixForTheComposeFile() {
    JailStatus partial = new JailStatus(true, List.of(), List.of("runner: landlock (errno 1)"));

    assertThatThrownBy(() -> ServeCommand.requireJailInContainer(false, () -> partial))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll(
            "runner: landlock (errno 1)", "--allow-weaker-jail", "compose file")
        .hasMessageNotContainingAny("127.0.0.1", "\n");
    assertThatCode(() -> ServeCommand.requireJailInContainer(true, () -> partial))
        .doesNotThrowAnyException();
  }

  @Test
  void loopbackServerNeedsNoJail() {
    assertThatCode(() ->
            ServeCommand.requireLoopbackOrFullJail(
                on("127.0.0.1", false), () -> new JailStatus(false, List.of(), List.of())))
        .doesNotThrowAnyException();
  }

  private ServerOptions on(String host, boolean weakerJailAllowed) {
    return new ServerOptions(
        0, host, 0, folder, new ServerOptions.Content(false, false), weakerJailAllowed);
  }

  @Test
  void unknownExerciseErrorListsValidIds() throws Exception {
    Path file = Files.writeString(folder.resolve("A.java"), "class A {}");

    assertThat(grade("paxos/nothing", file)).isEqualTo(64);
    assertThat(err()).contains("there is no exercise 'paxos/nothing'", "paxos/acceptor");
  }

  @Test
  void reportsMissingFile() {
    assertThat(grade("paxos/acceptor", folder.resolve("No.java"))).isEqualTo(64);
    assertThat(err()).contains("No.java", "cannot be read");
  }

  @Test
  void rejectsBinaryFileWithAdvice() throws Exception {
    Path file = Files.write(folder.resolve("Picture.java"), new byte[] {'G', 'I', 'F', 1, 0});

    assertThat(grade("paxos/acceptor", file, "--lang", "en")).isEqualTo(64);
    assertThat(err()).contains("Picture.java is not in UTF-8", "save it as UTF-8");
  }

  @Test
  @Tag("integration")
  void readsGb18030SourceFromZip() throws Exception {
    String source =
        Files.readString(ACCEPTOR.resolve("Reference.java")) + "// 先把承诺写入磁盘，然后再回答提议者的请求\n";
    byte[] chinese = source.getBytes(Charset.forName("GB18030"));
    Path plain = Files.writeString(folder.resolve("MyAcceptor.java"), source);
    Path zip = folder.resolve("作业.zip");
    Files.write(zip, new UploadBuilder().with("作业/MyAcceptor.java", chinese).zip());

    assertThat(grade("paxos/acceptor", plain, "--quick", "--json", "--secret", SECRET)).isZero();
    JsonNode verdict = json();
    out.reset();
    assertThat(grade("paxos/acceptor", zip, "--quick", "--json", "--secret", SECRET)).isZero();
    assertThat(json().path("codeHash")).isEqualTo(verdict.path("codeHash"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"xyz", "00", ""})
  void rejectsInvalidSecret(String secret) throws Exception {
    Path file = Files.writeString(folder.resolve("A.java"), "class A {}");

    assertThat(grade("paxos/acceptor", file, "--secret=" + secret)).isEqualTo(64);
    assertThat(err()).contains("--secret is not usable");
  }

  @Test
  @Tag("integration")
  void referencePasses() throws Exception {
    int code =
        grade("paxos/acceptor", ACCEPTOR.resolve("Reference.java"), "--json", "--secret", SECRET);
    JsonNode verdict = json();

    assertThat(code).isZero();
    assertThat(verdict.propertyNames())
        .containsExactly(
            "schema",
            "lang",
            "exercise",
            "exerciseVersion",
            "engineVersion",
            "graderVersion",
            "jdk",
            "codeHash",
            "secret",
            "verdict",
            "reason",
            "score",
            "says",
            "compile",
            "families",
            "quality",
            "counterexample",
            "unexecuted",
            "steps",
            "digest",
            "millis");
    assertThat(verdict.path("verdict").asString()).isEqualTo("passed");
    assertThat(verdict.path("reason").asString()).isEmpty();
    assertThat(verdict.path("score").asInt()).isEqualTo(100);
    assertThat(verdict.path("counterexample").isNull()).isTrue();
    assertThat(verdict.path("secret").asString()).isNotEmpty().doesNotContain(SECRET);
  }

  @Test
  void wrongStrategyFailsReproducibly() throws Exception {
    Path wrong = ACCEPTOR.resolve("wrong/ForgetsItsPromise.java");
    int code = grade("paxos/acceptor", wrong, "--json", "--lang", "zh", "--secret", SECRET);
    JsonNode first = json();
    out.reset();
    Path byName = Path.of("ForgetsItsPromise");
    grade("paxos/acceptor", byName, "--json", "--lang", "zh", "--secret", SECRET);

    assertThat(code).isEqualTo(1);
    assertThat(first.path("verdict").asString()).isEqualTo("failed");
    assertThat(first.path("reason").asString()).isEqualTo("property");
    assertThat(first.path("lang").asString()).isEqualTo("zh");
    assertThat(first.path("counterexample").propertyNames())
        .containsExactly("replay", "steps", "brokenAt", "says");
    assertThat(first.path("counterexample").path("steps").size()).isPositive();
    assertThat(json().path("digest")).isEqualTo(first.path("digest"));
    assertThat(json().path("codeHash")).isEqualTo(first.path("codeHash"));
  }

  @Test
  void compileErrorIsReportedWithLocation() throws Exception {
    Path file =
        Files.writeString(folder.resolve("MyAcceptor.java"), "class MyAcceptor {\n  int\n}\n");
    int code = grade("paxos/acceptor", file, "--secret", SECRET);

    assertThat(code).isEqualTo(2);
    assertThat(out()).contains("rejected", "MyAcceptor.java:2:6: error: ");
  }

  @Test
  void gradeReadsNoOtherLesson() throws Exception {
    Path own = Files.createDirectory(folder.resolve("own"));
    Files.writeString(
        own.resolve("outline.yaml"),
        "parts: [{ id: week, zh: 周, en: Week, lessons: [{ id: draft, zh: 课, en: L }] }]\n");
    Path lesson = Files.createDirectories(own.resolve("lessons/1-week/01-draft"));
    Files.writeString(lesson.resolve("lesson.en.md"), "[broken](lesson:nowhere)");
    Path file = Files.writeString(folder.resolve("MyAcceptor.java"), "class MyAcceptor { int }");
    List<String> args =
        List.of("grade", "paxos/acceptor", "" + file, "--secret", SECRET, "--content", "" + own);
    System.setProperty("faultline.home", "..");
    try {
      assertThat(run(args)).isEqualTo(2);
      assertThat(err()).isEmpty();
    } finally {
      System.clearProperty("faultline.home");
    }
  }

  @Test
  void sourceOfAMebibyteIsRejected() throws Exception {
    Path file = Files.writeString(folder.resolve("MyAcceptor.java"), "x".repeat(1 << 20));

    assertThat(grade("paxos/acceptor", file, "--secret", SECRET)).isEqualTo(2);
    assertThat(out()).contains("rejected", "1048576");
  }

  @Test
  void reportsInvalidContentWithFileAndLine() throws Exception {
    Files.writeString(folder.resolve("outline.yaml"), "standalone: true\nparts: 1\n");

    assertThat(run(List.of("check", "--content", folder.toString()))).isEqualTo(1);
    assertThat(err()).containsPattern("outline\\.yaml:\\d+: .+ — .+");
  }

  @Test
  void checkOfUnknownIdIsUsageError() {
    assertThat(run(List.of("check", "nowhere", "--content", CONTENT.toString()))).isEqualTo(64);
    assertThat(err()).contains("'nowhere' matches no lesson or exercise", "paxos/acceptor");
  }

  @Test
  void ownFolderIsCheckedBesideTheBuiltInLessons() throws Exception {
    Path lesson = folder.resolve("lessons/1-week-one/01-my-lesson");
    Files.createDirectories(lesson);
    Files.writeString(
        folder.resolve("outline.yaml"),
        "parts: [{ id: week-one, zh: 周, en: Week, lessons: [{ id: my-lesson, zh: 课, en: L }] }]\n");
    for (String language : List.of("zh", "en")) {
      Files.writeString(
          lesson.resolve("lesson." + language + ".md"),
          "---\ntitle: T\nsummary: S\nafter: [paxos]\nsources: []\n---\n[a](lesson:paxos)\n");
    }
    System.setProperty("faultline.home", "..");
    try {
      assertThat(run(List.of("check", folder.toString()))).isZero();
      assertThat(out()).contains("the lessons are valid, and have no exercise to validate");
      assertThat(run(List.of("check", "--content", folder.toString()))).isZero();
      assertThat(run(List.of("check", lesson.toString()))).isZero();

      Files.writeString(lesson.resolve("lesson.en.md"), "[broken](lesson:nowhere)");
      assertThat(run(List.of("check", folder.toString()))).isEqualTo(1);
      assertThat(err())
          .contains(lesson.resolve("lesson.en.md") + ":1: ", "1 problem in the content");
    } finally {
      System.clearProperty("faultline.home");
    }
  }

  @Test
  void exercisesAreChosenByFolderLessonAndId() throws Exception {
    ContentFolders folders = ContentFolders.only(CONTENT);
    ExerciseSelector selector = new ExerciseSelector(Shipped.catalogue(), folders);

    for (Path path :
        List.of(
            CONTENT,
            CONTENT.resolve("lessons"),
            CONTENT.resolve("lessons/6-consensus"),
            CONTENT.resolve("lessons/6-consensus/01-paxos"),
            ACCEPTOR,
            ACCEPTOR.resolve("wrong/DoesNothing.java"))) {
      assertThat(selector.of(List.of(path.toString())))
          .as(path.toString())
          .extracting(Exercise::id)
          .contains("paxos/acceptor");
    }
    assertThat(selector.of(List.of("paxos"))).extracting(Exercise::id).contains("paxos/acceptor");
    assertThat(selector.of(List.of("paxos/acceptor"))).hasSize(1);
    for (String elsewhere : List.of("/", "..", "src", "unwritten", "\0")) {
      assertThatThrownBy(() -> selector.of(List.of(elsewhere))).isInstanceOf(UsageException.class);
    }
  }

  private int grade(String exercise, Path file, String... more) {
    List<String> args = new ArrayList<>(List.of("grade", exercise, file.toString()));
    args.addAll(List.of("--content", CONTENT.toString(), "--data", folder.toString()));
    args.addAll(List.of(more));
    return run(args);
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "--version"})
  void versionNamesTheBuildTheSchemaAndTheGrader(String command) {
    assertThat(run(List.of(command))).isEqualTo(ExitCode.OK);

    assertThat(out()).matches("Faultline [\\d.]+ \\(build \\w+, schema \\d+, grader \\d+\\)\\R");
  }

  private int run(List<String> args) {
    CommandOutput console =
        new CommandOutput(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    return Main.run(args, console).orElseThrow();
  }

  private JsonNode json() {
    return JsonMapper.shared().readTree(out());
  }

  private String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private String err() {
    return err.toString(StandardCharsets.UTF_8);
  }
}
