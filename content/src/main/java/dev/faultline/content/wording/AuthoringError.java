package dev.faultline.content.wording;

import java.text.MessageFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;

/// An author's error and its fix, as a key of the bundle `messages_LANGUAGE` with its arguments. It
/// is put into words as late as possible, in the author's language.
///
/// @param arguments plain text, or mistakes of which {@link #what} is said in their place
public record AuthoringError(String key, List<Object> arguments) {

  /// Stands in a pattern between what is wrong and what to do.
  static final String BETWEEN = " — ";

  public AuthoringError {
    arguments = List.copyOf(arguments);
  }

  /// The mistake `key`, with `arguments` as `String.valueOf` writes them.
  public static AuthoringError of(String key, Object... arguments) {
    return new AuthoringError(
        key,
        Arrays.stream(arguments)
            .<Object>map(each -> each instanceof AuthoringError ? each : String.valueOf(each))
            .toList());
  }

  /// What is wrong, naming the thing and the value.
  public String what(Locale language) {
    String pattern = pattern(language);
    int end = pattern.indexOf(BETWEEN);
    return fill(end < 0 ? pattern : pattern.substring(0, end), language);
  }

  /// What to do about it; empty for what is only a part of another mistake.
  public String fix(Locale language) {
    String pattern = pattern(language);
    int end = pattern.indexOf(BETWEEN);
    return end < 0 ? "" : fill(pattern.substring(end + BETWEEN.length()), language);
  }

  private String pattern(Locale language) {
    return ResourceBundle.getBundle(
            "dev.faultline.content.messages",
            language,
            AuthoringError.class.getClassLoader(),
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES))
        .getString(key);
  }

  private String fill(String pattern, Locale language) {
    Object[] filled =
        arguments.stream()
            .map(each -> each instanceof AuthoringError part ? part.what(language) : each)
            .toArray();
    return new MessageFormat(pattern, language).format(filled);
  }
}
