package dev.faultline.teaching.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentException;
import dev.faultline.content.ContentFolders;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.model.LessonBlock;
import dev.faultline.teaching.importer.report.ImportException;
import dev.faultline.teaching.importer.report.ImportReport;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/// A folder of notes, and the content folder that they are imported into.
final class ImportFixture {
  final Path builtIn;
  final Path notes;
  final Path content;

  ImportFixture(Path directory) throws IOException {
    builtIn = Files.createDirectories(directory.resolve("built-in"));
    Files.writeString(
        builtIn.resolve("outline.yaml"),
        "parts: [{ id: start, zh: 开始, en: Start, lessons: [{ id: hello-fault, zh: 一, en: One }] }]\n");
    notes = directory.resolve("notes");
    content = directory.resolve("course");
  }

  static ImportOptions splitAt(int level) {
    return new ImportOptions(OptionalInt.of(level), Optional.empty(), "my", false);
  }

  static ImportOptions includingPrivate() {
    return new ImportOptions(OptionalInt.empty(), Optional.empty(), "my", true);
  }

  static byte[] png(int width) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(width, 1, BufferedImage.TYPE_INT_RGB), "png", bytes);
    return bytes.toByteArray();
  }

  Path write(String name, String text) throws IOException {
    return write(name, text.getBytes(StandardCharsets.UTF_8));
  }

  Path write(String name, byte[] bytes) throws IOException {
    Path file = notes.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.write(file, bytes);
  }

  /// `¦` separates files, the first word of each is its name, and `¶` is a line break.
  void writeAll(String files) throws IOException {
    for (String file : files.split(" ¦ ", -1)) {
      String[] parts = file.split(" ", 2);
      write(parts[0], parts[1].replace('¶', '\n'));
    }
  }

  ImportReport run() throws ImportException {
    return run(notes, ImportOptions.defaults());
  }

  ImportReport run(Path source, ImportOptions options) throws ImportException {
    ImportReport report = new NotesImporter(builtIn, options).importInto(source, content);
    assertThat(report.errorCount()).as("%s", report.notices()).isZero();
    return report;
  }

  CourseCatalogue catalogue() throws ContentException {
    return CourseCatalogue.load(new ContentFolders(builtIn, Optional.of(content)));
  }

  /// The prose of a lesson as the site renders it.
  String html(String id) throws ContentException {
    return html(catalogue().lesson(id).orElseThrow());
  }

  static String html(Lesson lesson) {
    return lesson.text(Language.EN).blocks().stream()
        .map(block -> block instanceof LessonBlock.Prose(String html) ? html : "")
        .collect(Collectors.joining());
  }

  /// Every file of the content folder by its path, with each byte as one character.
  Map<String, String> files() throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(content)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        files.put(
            content.relativize(file).toString(),
            Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return files;
  }

  static List<String> ids(ImportReport report) {
    return report.lessons().stream().map(ImportReport.WrittenLesson::id).toList();
  }

  /// Each notice as `file:line key`.
  static List<String> notices(ImportReport report) {
    return report.notices().stream()
        .map(notice -> notice.file() + ":" + notice.line() + " " + notice.message().key())
        .toList();
  }
}
