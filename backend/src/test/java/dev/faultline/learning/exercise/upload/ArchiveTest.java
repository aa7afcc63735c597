package dev.faultline.learning.exercise.upload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.grader.SourceFile;
import dev.faultline.learning.exercise.upload.UploadReadFailure.Reason;
import dev.faultline.tidy.Allocation;
import dev.faultline.tidy.Shipped;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Zip files that are unusual, damaged, or built to exhaust the reader.
@Tag("integration")
class ArchiveTest {

  private static final String ANSWER = "public class MyCall implements RemoteCall { Key key; }";
  private static final String HELPER = "record Key(int client, int request) {}";

  /// The most that one upload may allocate, garbage included.
  private static final long MAX_MEBIBYTES = 128;

  private static Exercise exercise;

  @TempDir private Path folder;

  @BeforeAll
  static void load() {
    exercise = Shipped.catalogue().exercise("hello-fault/coffee").orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "200, 90, 1, 'more than 10,000 folders'",
    "1, 101, 1, 'more than 100 levels'",
    "1, 2, 600, 'more than 1,024 characters'"
  })
  void exceededLimitIsNamed(int paths, int depth, int nameLength, String limit) throws IOException {
    UploadBuilder folders = new UploadBuilder();
    for (int i = 0; i < paths; i++) {
      folders.with(i + ("f".repeat(nameLength) + "/").repeat(depth), "");
    }

    UploadReadFailure failure = readFailure(folders.zip());

    assertThat(failure.reason()).isEqualTo(Reason.TOO_MUCH);
    assertThat(failure.message(Language.EN)).contains(limit);
  }

  @Test
  void filesAreCountedAcrossNestedArchives() throws IOException {
    RawZip files = new RawZip();
    IntStream.range(0, 6_000).forEach(i -> files.stored(i + ".class", ""));
    byte[] zip =
        new UploadBuilder().with("a.zip", files.bytes()).with("b.zip", files.bytes()).zip();

    assertThat(readFailure(zip).message(Language.EN)).contains("more than 10,000 files");
  }

  @Test
  void noArchiveAllocatesWithoutBound() throws Exception {
    for (int seed = 0; seed < 30; seed++) {
      byte[] zip = bomb(new Random(seed));

      assertThat(Allocation.of(() -> readUpload(zip)).mebibytes())
          .as("seed %d", seed)
          .isLessThan(MAX_MEBIBYTES);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "import \n", "class ", "/*", "\"\"\"\\", "a.", "package a."})
  void sourceIsScannedInLinearTime(String unit) throws Exception {
    byte[] zip =
        new UploadBuilder()
            .with("MyCall.java", ANSWER)
            .with("A.java", unit.repeat((2 << 20) / unit.length()))
            .with("B.txt", unit.repeat((2 << 20) / unit.length()))
            .zip();

    Allocation<FilesToGrade> read = Allocation.of(() -> readUpload(zip));

    assertThat(read.result()).isInstanceOf(FilesToGrade.Found.class);
    assertThat(read.mebibytes()).isLessThan(MAX_MEBIBYTES);
  }

  @Test
  void checksumMismatchInAnyJavaFileStopsGrading() throws IOException {
    byte[] changed = HELPER.replace("client", "cliend").getBytes(UTF_8);
    byte[] zip =
        new RawZip()
            .stored("MyCall.java", ANSWER)
            .with("Key.java", RawZip.STORED, changed, HELPER.getBytes(UTF_8))
            .bytes();

    assertThat(readFailure(zip).reason()).isEqualTo(Reason.BROKEN_ZIP);
    assertThat(readFailure(zip).message(Language.EN)).startsWith("Key.java is damaged");
  }

  /// The result is the original submission or none: never changed text, never a missing file.
  @Test
  void noFlippedBitChangesWhatIsGraded() throws Exception {
    List<byte[]> zips =
        List.of(
            new UploadBuilder().with("MyCall.java", ANSWER).with("Key.java", HELPER).zip(),
            new RawZip().zip64().stored("MyCall.java", ANSWER).stored("Key.java", HELPER).bytes(),
            new RawZip()
                .lzma("MyCall.java", ANSWER, 1 << 16, true)
                .lzma("Key.java", HELPER, 1 << 16, false)
                .bytes());
    for (byte[] zip : zips) {
      assertThat(texts(readUpload(zip))).containsExactly(HELPER, ANSWER);
      for (int bit = 0; bit < zip.length * 8; bit++) {
        byte[] damaged = zip.clone();
        damaged[bit / 8] ^= (byte) (1 << bit % 8);

        Allocation<FilesToGrade> read = Allocation.of(() -> readUpload(damaged));

        assertThat(read.mebibytes()).as("bit %d", bit).isLessThan(16);
        if (read.result() instanceof FilesToGrade.Found) {
          assertThat(texts(read.result())).as("bit %d", bit).containsExactly(HELPER, ANSWER);
        }
      }
    }
  }

  @Test
  void randomDamageNeverThrows() throws Exception {
    byte[] inner = new RawZip().zip64().lzma("a/MyCall.java", ANSWER, 1 << 16, true).bytes();
    for (int seed = 0; seed < 5_000; seed++) {
      Random random = new Random(seed);
      byte[] zip = Arrays.copyOf(inner, inner.length + random.nextInt(3) - 1);
      for (int i = random.nextInt(1, 5); i > 0; i--) {
        int from = random.nextInt(zip.length);
        int to = Math.min(zip.length, from + random.nextInt(1, 9));
        Arrays.fill(zip, from, to, (byte) new int[] {0, -1, 127, -128}[random.nextInt(4)]);
      }

      assertThat(Allocation.of(() -> readUpload(zip)).mebibytes())
          .as("seed %d", seed)
          .isLessThan(16);
    }
  }

  @Test
  void lzmaDictionaryIsNoLargerThanTheEntry() throws Exception {
    byte[] zip = new RawZip().lzma("MyCall.java", ANSWER, 1 << 30, true).bytes();

    Allocation<FilesToGrade> read = Allocation.of(() -> readUpload(zip));

    assertThat(texts(read.result())).containsExactly(ANSWER);
    assertThat(read.mebibytes()).isLessThan(16);
  }

  @Test
  void unreadableAttachmentDoesNotHideTheAnswer() throws IOException {
    byte[] data = {1, 2, 3};
    RawZip zip = new RawZip().stored("MyCall.java", ANSWER).with("report.pdf", 98, data, data);
    zip.flags(1).with("secret.pdf", RawZip.STORED, data, data);

    assertThat(texts(readUpload(zip.bytes()))).containsExactly(ANSWER);
  }

  @Test
  void unsupportedMethodAndPasswordAreNamed() throws IOException {
    byte[] data = ANSWER.getBytes(UTF_8);

    assertThat(
            readFailure(new RawZip().with("A.java", 98, data, data).bytes()).message(Language.EN))
        .contains("A.java", "compression method 98");
    assertThat(
            readFailure(new RawZip().flags(1).stored("A.java", ANSWER).bytes())
                .message(Language.EN))
        .contains("A.java", "password");
  }

  @Test
  void dataBeforeAndAfterTheArchiveIsSkipped() throws IOException {
    byte[] zip = new UploadBuilder().with("MyCall.java", ANSWER).zip();

    assertThat(texts(readUpload(ByteBuffer.allocate(zip.length + 300).put(100, zip).array())))
        .containsExactly(ANSWER);
  }

  @ParameterizedTest
  @CsvSource({
    "Big5, 陳大文, 林志明",
    "Big5, 許功蓋的第一次作業, 王一的第一次作業",
    "GBK, 陳大文, 林志明",
    "GBK, 陈大文的第一次作业, 李白的第一次作业"
  })
  void encodingOfNamesIsDetected(String charset, String first, String second) throws IOException {
    UploadBuilder students =
        new UploadBuilder().with(first + "/A.java", "").with(second + "/A.java", "");

    assertThat(names(students.zip(Charset.forName(charset))))
        .containsExactlyInAnyOrder(first, second);
  }

  @Test
  void unicodePathFieldOverridesTheName() throws IOException {
    byte[] name = "山田/A.java".getBytes(UTF_8);
    CRC32 crc = new CRC32();
    crc.update("??/A.java".getBytes(UTF_8));
    ByteBuffer field = ByteBuffer.allocate(9 + name.length);
    field.order(ByteOrder.LITTLE_ENDIAN).putShort((short) 0x7075);
    field.putShort((short) (5 + name.length)).put((byte) 1).putInt((int) crc.getValue()).put(name);

    assertThat(names(new RawZip().extra(field.array()).stored("??/A.java", "").bytes()))
        .containsExactly("山田");
  }

  /// An upload that is large in one way, repeated and nested at random.
  private static byte[] bomb(Random random) {
    RawZip zip = new RawZip();
    int kind = random.nextInt(1 << 16) % 5;
    int count = kind == 4 ? 1 : random.nextInt(1, kind == 2 ? 30 : 3_000);
    for (int i = 0; i < count; i++) {
      switch (kind) {
        case 0 -> zip.stored(i + "/a".repeat(90) + "/", "");
        case 1 -> zip.stored("n".repeat(900) + "/" + i + ".java", "class MyCall {} //" + i);
        case 2 -> zip.extra(new byte[60_000]).stored(i + "n".repeat(random.nextInt(2_000)), "");
        // The properties that need the largest probability table, and a dictionary of 2 GiB.
        case 3 ->
            zip.with(
                i + ".java",
                RawZip.LZMA,
                new byte[] {9, 4, 5, 0, (byte) 224, 0, 0, 0, 127, 0, 0, 0, 0, 0},
                new byte[1]);
        default -> zip.stored("A.java", "class MyCall {} " + "x ".repeat(random.nextInt(1 << 20)));
      }
    }
    byte[] bytes = zip.bytes();
    for (int level = random.nextInt(1, 4); level > 0; level--) {
      UploadBuilder outer = new UploadBuilder();
      for (int i = random.nextInt(1, 5); i > 0; i--) {
        outer.with("d/".repeat(random.nextInt(90)) + i + ".zip", bytes);
      }
      bytes = outer.zip();
    }
    return bytes;
  }

  private List<String> names(byte[] zip) throws IOException {
    SubmittedFileOrFolder read =
        SubmissionReader.read(Files.write(folder.resolve("class.zip"), zip));
    return ((SubmittedFileOrFolder.Folder) read)
        .items().stream().map(SubmittedFileOrFolder::name).toList();
  }

  private static FilesToGrade readUpload(byte[] zip) throws IOException {
    return FilesToGrade.in(SubmissionReader.read("upload.zip", zip), exercise);
  }

  private static List<String> texts(FilesToGrade upload) {
    assertThat(upload).isInstanceOf(FilesToGrade.Found.class);
    return ((FilesToGrade.Found) upload).files().stream().map(SourceFile::text).toList();
  }

  private static UploadReadFailure readFailure(byte[] zip) throws IOException {
    FilesToGrade upload = readUpload(zip);
    assertThat(upload).isInstanceOf(FilesToGrade.Missing.class);
    return ((FilesToGrade.Missing) upload).failure();
  }
}
