package dev.faultline.content.parsing.source;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The text of a content file: UTF-8, with `\n` line endings and no control characters.
public record ContentFileText(String text, FileProblemCollector problems) {

  /// The maximum file size: ten times the longest lesson.
  public static final int MAX_BYTES = 1 << 20;

  /// Reads `file`; reports a problem and returns empty if it is unreadable.
  public static Optional<ContentFileText> read(Path file, FileProblemCollector problems) {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      // Reading a pipe would never end.
      problems.at(1, "file.not-a-file");
      return Optional.empty();
    }
    try {
      long size = Files.size(file);
      if (size > MAX_BYTES) {
        problems.at(1, "file.too-large", size, MAX_BYTES);
        return Optional.empty();
      }
      return decode(Files.readAllBytes(file), problems).filter(ContentFileText::isClean);
    } catch (IOException e) {
      problems.at(1, "file.unreadable", e);
      return Optional.empty();
    }
  }

  private static Optional<ContentFileText> decode(byte[] bytes, FileProblemCollector problems) {
    if (isUtf16(bytes)) {
      problems.at(1, "file.utf-16");
      return Optional.empty();
    }
    ByteBuffer input = ByteBuffer.wrap(bytes);
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(input).toString();
      String withoutBom = text.startsWith("\uFEFF") ? text.substring(1) : text;
      return Optional.of(
          new ContentFileText(withoutBom.replace("\r\n", "\n").replace('\r', '\n'), problems));
    } catch (CharacterCodingException e) {
      int line = 1;
      for (int i = 0; i < input.position(); i++) {
        line += bytes[i] == '\n' ? 1 : 0;
      }
      problems.at(line, isChinese(bytes) ? "file.gb18030" : "file.not-utf-8");
      return Optional.empty();
    }
  }

  /// Whether it starts with a UTF-16 byte order mark, or with a zero byte as English in UTF-16
  /// does.
  private static boolean isUtf16(byte[] bytes) {
    if (bytes.length < 2) {
      return false;
    }
    int first = (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
    return first == 0xFEFF || first == 0xFFFE || (bytes[0] == 0) != (bytes[1] == 0);
  }

  /// Whether all of it can be read as the encoding that Chinese editors call GB18030, GBK or ANSI.
  private static boolean isChinese(byte[] bytes) {
    try {
      return Charset.forName("GB18030")
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes))
          .codePoints()
          .anyMatch(Character::isIdeographic);
    } catch (CharacterCodingException e) {
      return false;
    }
  }

  private boolean isClean() {
    int line = 1;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n') {
        line++;
      } else if ((c < ' ' && c != '\t')
          || c == 0x7F
          || Character.getType(c) == Character.PRIVATE_USE) {
        problems.at(line, "file.control", "U+%04X".formatted((int) c));
        return false;
      }
    }
    return true;
  }
}
