package dev.faultline.content;

import java.util.regex.Pattern;

/// Normalizes invisible and space-like characters, which keyboards and web pages insert and which
/// Markdown and YAML do not treat as spaces. Where spaces have a meaning it becomes one; lines stay
/// where they are.
public final class WhitespaceNormalizer {

  /// Without a width: the zero-width space, the word joiner, and the mark that begins files.
  private static final Pattern NOTHING = Pattern.compile("[\u200B\u2060\uFEFF]");

  /// Ends of lines to YAML, and to no editor.
  private static final Pattern FALSE_END = Pattern.compile("[\u0085\u2028\u2029]");

  /// As wide as a space, or nearly.
  private static final String NARROW = "\u00A0\u2000-\u200A\u202F\u205F";

  private static final String NARROWS = "[" + NARROW + "]";

  /// As wide as two.
  private static final String ANY = NARROW + "\u3000";

  private static final Pattern BLANK_LINE =
      Pattern.compile("(?m)^[ \\t]*[" + ANY + "][ \\t" + ANY + "]*$");
  private static final Pattern INDENT =
      Pattern.compile("(?m)^[ \\t]*[" + NARROW + "][ \\t" + NARROW + "]*");

  /// Behind what makes a heading, an item, or a key.
  private static final Pattern BEHIND =
      Pattern.compile(
          "(?m)^([ \\t>]*(?:#{1,6}|(?:[-*+]|[0-9]{1,9}[.)])(?: +[\\w-]+:)?|[\\w-]+:|:::[a-z]+))"
              + " *["
              + ANY
              + "][ "
              + ANY
              + "]*");

  /// Within a line of YAML, behind a key and between items.
  private static final Pattern WITHIN =
      Pattern.compile("(?<=[\\w\"]:|[,\\[{]) *[" + ANY + "][ " + ANY + "]*");

  /// Most texts have none, and need not be searched for each kind.
  private static final Pattern ONE = Pattern.compile("[" + ANY + "]");

  private WhitespaceNormalizer() {}

  /// `text` with plain spaces where its author sees some.
  public static String plain(String text) {
    if (text.chars().noneMatch(WhitespaceNormalizer::mayNeedChange)) {
      return text;
    }
    String seen = FALSE_END.matcher(NOTHING.matcher(text).replaceAll("")).replaceAll(" ");
    if (!ONE.matcher(seen).find()) {
      return seen;
    }
    String lines = BLANK_LINE.matcher(seen).replaceAll("");
    String indented = INDENT.matcher(lines).replaceAll(it -> it.group().replaceAll(NARROWS, " "));
    return BEHIND.matcher(indented).replaceAll("$1 ");
  }

  /// A fast test that covers all the characters above, and some harmless ones.
  private static boolean mayNeedChange(int c) {
    return c >= 0x85
        && (Character.isSpaceChar(c) || c == 0x85 || Character.getType(c) == Character.FORMAT);
  }

  /// The same for `yaml`, where more spaces have a meaning.
  static String plainYaml(String yaml) {
    String plain = plain(yaml);
    return ONE.matcher(plain).find() ? WITHIN.matcher(plain).replaceAll(" ") : plain;
  }
}
