package dev.faultline.custom.view;

import dev.faultline.sim.Sentence;
import java.util.Locale;
import java.util.function.Function;

/// A plain text in both languages.
public record ViewText(String en, String zh) {

  static final ViewText EMPTY = of("");

  /// A text that needs no translation.
  public static ViewText of(String both) {
    return new ViewText(both, both);
  }

  /// The results of `text` for both languages.
  public static ViewText from(Function<Locale, String> text) {
    return new ViewText(text.apply(Locale.ENGLISH), text.apply(Locale.CHINESE));
  }

  /// The message that shows this text.
  public Sentence sentence() {
    return Sentence.of("custom.text", literal(en), literal(zh));
  }

  String in(Locale locale) {
    return isChinese(locale) ? zh : en;
  }

  static boolean isChinese(Locale locale) {
    return locale.getLanguage().equals(Locale.CHINESE.getLanguage());
  }

  /// An invisible word joiner keeps `@name` from being read as a message key.
  private static String literal(String text) {
    return text.startsWith("@") ? "\u2060" + text : text;
  }
}
