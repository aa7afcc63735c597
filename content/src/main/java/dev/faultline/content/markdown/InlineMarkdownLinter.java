package dev.faultline.content.markdown;

import java.util.List;

/// The patterns of inline Markdown that was typed with the full-width signs of a Chinese input
/// method, each with its fix. In order, they match a link, code between full-width backticks, code
/// between middle dots, bold text, a footnote reference and an HTML tag.
final class InlineMarkdownLinter {

  private static final String OPENING = "[\\[［【]";
  private static final String CLOSING = "[\\]］】]";

  /// A link destination, recognised by its prefix, since ordinary parentheses may also follow
  /// brackets.
  private static final String ADDRESS =
      "(?:[#＃]|https?[:：]|(?:lesson|exercise|term)[:：]|\\.{1,2}/)[^()（）\\s]*";

  static final List<MarkdownMistake> ALL =
      List.of(
          MarkdownMistake.each(
              OPENING + "([^\\[\\]［］【】]+)" + CLOSING + "\\s?[(（]\\s*(" + ADDRESS + ")\\s*[)）]?",
              it -> "[" + it.group(1) + "](" + FullWidthPunctuation.toAscii(it.group(2)) + ")"),
          MarkdownMistake.each("｀([^｀]+)｀", it -> "`" + it.group(1) + "`"),
          // Names such as 约翰·F·肯尼迪 have these dots too.
          MarkdownMistake.each(
              "(?<![A-Za-z0-9])·([A-Za-z][!-~]{2,})·(?![A-Za-z0-9])",
              it -> "`" + it.group(1) + "`"),
          MarkdownMistake.each("＊＊([^＊]+)＊＊", it -> "**" + it.group(1) + "**"),
          MarkdownMistake.each(
              OPENING + "(?:\\^|＾|…{1,2})([A-Za-z0-9-]{1,20})" + CLOSING,
              it -> "[^" + it.group(1) + "]"),
          MarkdownMistake.each(
              "＜(/?(?:kbd|sub|sup|br|ruby|rt|rp|abbr)\\b[^＜＞<>]*)[＞>]",
              it -> "<" + it.group(1) + ">"));

  /// A heading's `{#id}` with full-width signs.
  static final List<MarkdownMistake> OF_HEADING =
      List.of(
          MarkdownMistake.each(
              "(?=｛|\\{[^{}｛｝]*[＃｝])[{｛]\\s*+[#＃]([^{}｛｝]*+)[}｝]\\s*+$",
              it -> "{#" + it.group(1) + "}"));

  private InlineMarkdownLinter() {}
}
