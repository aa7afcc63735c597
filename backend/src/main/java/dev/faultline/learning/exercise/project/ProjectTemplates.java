package dev.faultline.learning.exercise.project;

import dev.faultline.content.model.Language;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.context.MessageSource;
import org.springframework.core.io.ClassPathResource;

/// The templates under `project/` on the class path.
record ProjectTemplates(Language language, MessageSource messages) {

  private static final Pattern PLACEHOLDER = Pattern.compile("@([\\w-]+)@");

  /// `text` as a Java string.
  static String literal(String text) {
    return "\""
        + withUnixLines(text).replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
        + "\"";
  }

  static String withUnixLines(String text) {
    return text.replace("\r\n", "\n").replace('\r', '\n');
  }

  /// A project file with its `@placeholders@` filled in. One that is not in `placeholders` is a
  /// message under `project.`.
  String render(String file, Map<String, String> placeholders) {
    String text;
    try {
      text = new ClassPathResource("project/" + file).getContentAsString(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("project/" + file + " is not in this installation", e);
    }
    // One pass, because an author's text may look like a placeholder.
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(it ->
            Matcher.quoteReplacement(
                Objects.requireNonNullElseGet(
                    placeholders.get(it.group(1)),
                    () -> messages.getMessage("project." + it.group(1), null, language.locale()))));
  }
}
