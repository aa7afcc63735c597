package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.learning.exercise.upload.UploadBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `grade-all` on the downloads of learning platforms. Only the first test has anything to grade.
@Tag("integration")
class ClassDownloadTest {

  private static final Path REFERENCE =
      Path.of("../content/lessons/0-start/01-hello-fault/coffee/Reference.java");

  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir private Path folder;

  @Test
  void canvasFilesOfOneStudentAreGradedTogether() throws IOException {
    String answer = Files.readString(REFERENCE) + "class Uses { Ticket ticket; }";
    UploadBuilder download =
        new UploadBuilder()
            .with("birchlee_LATE_102_9002_MyCall-1.java", answer)
            .with("birchlee_LATE_102_9003_Ticket.java", "record Ticket() {}")
            .with("birchlee_LATE_102_9001_report.pdf", "")
            .with("=ash_101_text.html", "");

    assertThat(run(download.zip())).isZero();
    assertThat(rows("submission", "verdict", "name", "id", "late"))
        .containsExactly(
            "'=ash_101_text.html|unread|'=ash|101|false",
            "birchlee_LATE_102_9002_MyCall-1.java|passed|birchlee|102|true");
  }

  @Test
  void blackboardRowIsTheLatestAttempt() throws IOException {
    UploadBuilder download =
        new UploadBuilder()
            .with("HW_1_k_ash_attempt_2026-03-01-10-00-00.txt", "Name: Kim Ash (k_ash)\n")
            .with("HW_1_k_ash_attempt_2026-03-01-10-00-00_old.pdf", "")
            .with("HW_1_k_ash_attempt_2026-03-02-11-00-00_new.pdf", "")
            .with("HW_1_l_birch_attempt_2026-03-01-12-00-00_only.pdf", "");

    assertThat(run(download.zip(), "--due", "2026-03-01T23:59")).isZero();
    assertThat(rows("name", "id", "attempt", "late"))
        .containsExactly(
            "Kim Ash|k_ash|2026-03-02T11:00:00|true", "|l_birch|2026-03-01T12:00:00|false");
    assertThat(rows("why").getFirst()).contains("2 attempts", "new.pdf").doesNotContain("old.pdf");
  }

  @Test
  void gradescopeMetadataNamesEveryGroupMember() throws IOException {
    String metadata =
        """
        ---
        submission_1:
          :submitters:
          - :name: Kim Ash
            :sid: '007'
          - :name: 林志明
            :sid:
            :email: lin@school.example
          :created_at: 2026-03-02 08:00:00.123456000 Z
          :history:
          - :created_at: 2026-02-01 08:00:00.000000000 Z
            :submitters:
            - :name: Left Early
        submission_2:
          :submitters:
          - :name: No Files
            :sid: 9
        """;
    UploadBuilder download =
        new UploadBuilder()
            .with("export/submission_1/a.pdf", "")
            .with("export/submission_metadata.yml", metadata);

    assertThat(run(download.zip(), "--due", "2026-03-01T23:59-08:00")).isZero();
    assertThat(rows("submission", "name", "id", "attempt", "late"))
        .containsExactly(
            "submission_1|Kim Ash|007|2026-03-02T08:00:00Z|true",
            "submission_1|林志明|lin@school.example|2026-03-02T08:00:00Z|true",
            "submission_2|No Files|9||");
  }

  @Test
  void unreadableGradescopeMetadataIsReported() throws IOException {
    UploadBuilder download =
        new UploadBuilder().with("submission_1/a.pdf", "").with("submission_metadata.yml", "a: [");

    assertThat(run(download.zip())).isZero();
    assertThat(rows("submission")).containsExactly("submission_1");
    assertThat(err.toString(StandardCharsets.UTF_8)).contains("submission_metadata.yml", "YAML");
  }

  @Test
  void moodleFilesAndFoldersAreGroupedByParticipant() throws IOException {
    UploadBuilder download =
        new UploadBuilder()
            .with(". Budi_2_assignsubmission_file/a.pdf", "")
            .with(". Budi_2_assignsubmission_onlinetext/onlinetext.html", "")
            .with("Jo Cedar_3_assignsubmission_file_a.pdf", "")
            .with("Jo Cedar_3_assignsubmission_onlinetext_onlinetext.html", "")
            .with("Jo Cedar_4_assignsubmission_file_a.pdf", "");

    assertThat(run(download.zip())).isZero();
    assertThat(rows("name", "id")).containsExactly(". Budi|2", "Jo Cedar|3", "Jo Cedar|4");
  }

  @Test
  void sectionWithOneStudentIsStillASection() throws IOException {
    UploadBuilder download =
        new UploadBuilder()
            .with("Section A/Kim Ash/MyCall.java", "class MyCall {}")
            .with("Section A/Lee Birch/MyCall.java", "class MyCall { }")
            .with("Section B/Jo Cedar/MyCall.java", "class MyCall {}");

    assertThat(run(download.zip())).isEqualTo(64);
    assertThat(err.toString(StandardCharsets.UTF_8)).contains("contains classes", "Section A");
  }

  @ParameterizedTest
  @CsvSource({"Shift_JIS, 山田.pdf", "IBM850, Muñoz.pdf", "GBK, 李白.pdf"})
  void encodingOfNamesCanBeChosen(String charset, String name) throws IOException {
    byte[] zip = new UploadBuilder().with(name, "").zip(Charset.forName(charset));

    assertThat(run(zip, "--zip-encoding", charset)).isZero();
    assertThat(rows("submission")).containsExactly(name);
  }

  @Test
  void badOptionValuesAreNamed() throws IOException {
    byte[] zip = new UploadBuilder().with("a.pdf", "").zip();

    assertThat(run(zip, "--zip-encoding", "big 5")).isEqualTo(64);
    assertThat(run(zip, "--due", "Friday")).isEqualTo(64);
    assertThat(err.toString(StandardCharsets.UTF_8))
        .contains("--zip-encoding 'big 5'", "--due 'Friday'");
  }

  private List<String> rows(String... columns) throws IOException {
    try (Reader table = Files.newBufferedReader(folder.resolve("table"))) {
      return CSVFormat.RFC4180.builder().setHeader().get().parse(table).stream()
          .map(row -> Stream.of(columns).map(row::get).collect(Collectors.joining("|")))
          .toList();
    }
  }

  private int run(byte[] zip, String... options) throws IOException {
    Stream<String> args =
        Stream.of(
            "grade-all",
            "hello-fault/coffee",
            Files.write(folder.resolve("class.zip"), zip).toString(),
            "--quick",
            "--lang=en",
            "--secret=" + "ab".repeat(32),
            "--content=../content",
            "--csv=" + folder.resolve("table"));
    PrintStream output = new PrintStream(err, true, StandardCharsets.UTF_8);
    return Main.run(
            Stream.concat(args, Stream.of(options)).toList(), new CommandOutput(output, output))
        .orElseThrow();
  }
}
