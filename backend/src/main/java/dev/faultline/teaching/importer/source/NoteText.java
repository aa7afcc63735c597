package dev.faultline.teaching.importer.source;

import dev.faultline.content.parsing.source.DecodedText;
import dev.faultline.content.parsing.source.WhitespaceNormalizer;
import dev.faultline.teaching.importer.report.ImportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/// The decoded text of a note, apart from its front matter.
///
/// @param body the text, with empty lines in place of the front matter
/// @param title from the front matter, or empty
/// @param summary from the front matter, or empty
/// @param otherFields the remaining lines of the front matter
/// @param fields the values in the front matter
public record NoteText(
    String body, String title, String summary, List<String> otherFields, SiteSettings fields) {
  static final int MAX_BYTES = 8 << 20;

  /// A file with more control characters is binary. Random bytes have about 10 %.
  private static final double MAX_CONTROL_SHARE = 0.05;

  /// YAML, empty YAML, TOML and JSON. Group 1 is the content.
  private static final List<Pattern> FRONT_MATTER =
      Stream.of(
              "---[ \\t]*\\n((?=[\\p{L}_#][^\\n]*:|(?:#[^\\n]*+|\\s)*+[\"']?[a-z][\\w-]*+[\"']?:\\s).*?)\\n(?:---|\\.\\.\\.)",
              "---[ \\t]*\\n()---",
              "\\+{3}[ \\t]*\\n(.*?)\\+{3}(?<=\\n...)",
              "(\\{(?=\\s*+\")(?=.{0,2000}?\"(?:title|draft)\" *:)(?:[^\\n]*|.*?\\n)})")
          .map(it -> Pattern.compile("(?s)\\A\\n*" + it + "[ \\t]*(?=\\n)"))
          .toList();

  private static final Pattern DRAFT =
      Pattern.compile(
          "(?i)(?:(?:draft|private) *[:=] *[\"']?(?:true|yes)|publish(?:ed)? *[:=] *[\"']?(?:false|no))\\b");

  /// A front matter entry that marks a page as private, such as `hidden: true` or `status: draft`.
  private static final Pattern PRIVATE_PAGE =
      Pattern.compile(
          "(?i)(?!search|nav_|sitemap|toc)([\\w-]*(hidden|hide|unlisted|exclude\\w*|ignore|skip|secret|draft|private|(instructor|teacher|staff)s?.?only)): (true|yes)"
              + "|([\\w-]*publish|public|visible|share|render|permalink|listed): (false|no)|(status|visibility|access|audience): (draft|hidden|private|internal|unlisted|staff|instructor|teacher).*|(password|sites): .*");

  /// Reads a file in any encoding that editors use, with `\n` at the end of each line.
  ///
  /// @param name the file's name for messages
  public static String decode(Path file, String name) throws IOException, ImportException {
    return cleaned(read(file, name).text(), (_, _) -> {});
  }

  /// The text of `file` before it is [#cleaned].
  public static DecodedText read(Path file, String name) throws IOException, ImportException {
    if (Files.size(file) > MAX_BYTES) {
      throw new ImportException("file.too-large", name, MAX_BYTES >> 20);
    }
    DecodedText decoded = DecodedText.of(Files.readAllBytes(file));
    long controls = decoded.text().chars().filter(DecodedText::isControl).count();
    if (controls > 2 + decoded.text().length() * MAX_CONTROL_SHARE) {
      throw new ImportException("file.not-text", name);
    }
    return decoded;
  }

  /// Returns `decoded` with Unix line ends and without control characters, whose line (from 1) and
  /// code it reports to `removed`. Private-use characters become entities.
  public static String cleaned(String decoded, BiConsumer<Integer, String> removed) {
    StringBuilder kept = new StringBuilder();
    int line = 1;
    String lines = decoded.replace("\r\n", "\n").replace('\r', '\n');
    // The rest of a terminal's colour code goes with its escape character.
    lines = lines.replaceAll("(\\e)\\[[0-9;]*+m", "$1");
    for (int i = 0; i < lines.length(); i++) {
      char character = lines.charAt(i);
      if (DecodedText.isControl(character)) {
        removed.accept(line, "U+%04X".formatted((int) character));
      } else {
        kept.append(character);
        line += character == '\n' ? 1 : 0;
      }
    }
    String text = kept.toString().replaceAll("[\\p{Cc}&&[^\\n\\t]]", " ");
    // Lessons may not contain private-use characters, which Word uses for its bullets.
    text =
        Pattern.compile("\\p{Co}")
            .matcher(text)
            .replaceAll(it -> "&#" + it.group().codePointAt(0) + ";");
    return text.endsWith("\n") ? text : text + "\n";
  }

  /// Splits `decoded` into its front matter, if it has any, and its body.
  public static NoteText of(String decoded) {
    // The lesson reader does the same, which turns Typora's zero-width space and tab into code.
    String text = WhitespaceNormalizer.normalize(decoded);
    Matcher front =
        FRONT_MATTER.stream()
            .map(it -> it.matcher(text))
            .filter(Matcher::lookingAt)
            .findFirst()
            .orElse(null);
    if (front == null) {
      return new NoteText(text, "", "", List.of(), SiteSettings.EMPTY);
    }
    SiteSettings fields;
    try {
      fields = SiteSettings.parse(front.group(1), front.group().strip().startsWith("+"));
    } catch (YAMLException _) {
      // All its lines are kept as comments.
      fields = SiteSettings.EMPTY;
    }
    Node title = fields.get("title").node();
    Node summary = fields.get("summary").or(fields.get("description")).node();
    List<String> lines = front.group(1).lines().toList();
    List<String> others =
        IntStream.range(0, lines.size())
            .filter(line -> !covers(title, line) && !covers(summary, line))
            .mapToObj(lines::get)
            .toList();
    String body = front.group().replaceAll("[^\\n]", "") + text.substring(front.end());

    return new NoteText(body, YamlNodes.text(title), YamlNodes.text(summary), others, fields);
  }

  /// The setting which says that the note is not for readers. It counts in invalid YAML too.
  public Optional<String> draftSetting() {
    return Stream.concat(
            Stream.of("draft", "private", "publish", "published")
                .map(key -> key + ": " + fields.text(key)),
            otherFields.stream())
        .filter(line -> DRAFT.matcher(line).lookingAt())
        .findFirst();
  }

  /// The keys of the front matter that sound as if they kept the note from readers.
  public List<String> privateKeys() {
    return fields.entries().entrySet().stream()
        .filter(it -> PRIVATE_PAGE.matcher(it.getKey() + ": " + it.getValue().text()).matches())
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Whether the YAML scalar `value` is written on `line` of the front matter, from 0.
  private static boolean covers(@Nullable Node value, int line) {
    if (value == null || value.getEndMark() == null || YamlNodes.text(value).isEmpty()) {
      return false;
    }
    // A block scalar ends at the start of the next line.
    Mark end = value.getEndMark();
    return line >= value.getStartMark().getLine()
        && line <= end.getLine() - (end.getColumn() == 0 ? 1 : 0);
  }
}
