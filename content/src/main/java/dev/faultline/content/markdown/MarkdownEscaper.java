package dev.faultline.content.markdown;

/// Writes plain text as Markdown that renders as that text.
public final class MarkdownEscaper {

  private MarkdownEscaper() {}

  /// An opening bracket becomes an entity, because a backslash before it looks like a formula.
  public static String text(String plain) {
    return plain.replaceAll("[\\\\`*_<$~%&{]|=(?==)", "\\\\$0").replace("[", "&#91;");
  }
}
