package dev.faultline.tidy;

/// A text file.
///
/// @param path from the root of the project, with `/`
record Source(String path, String text) {

  private static final String TEXT_BLOCK = "\"\"\"";

  boolean isJava() {
    return path.endsWith(".java");
  }

  boolean isHtml() {
    return path.endsWith(".html");
  }

  /// Whether the file is lesson content, which exercise validation checks instead.
  boolean isLesson() {
    return path.startsWith("content/lessons/");
  }

  /// Whether the file is a test submission. These are deliberately hostile, and exempt from the
  /// rules.
  boolean isSubmission() {
    return path.startsWith("grader/judge/src/test/resources/");
  }

  boolean isTest() {
    return path.contains("/src/test/");
  }

  int lineCount() {
    return (int) text.lines().count();
  }

  /// The text with comments and literals blanked out; lines stay where they are.
  String code() {
    StringBuilder code = new StringBuilder(text);
    int at = 0;
    while (at < text.length()) {
      int end = endOfCommentOrLiteral(at);
      for (int i = at; i < end; i++) {
        if (text.charAt(i) != '\n') {
          code.setCharAt(i, ' ');
        }
      }
      at = Math.max(end, at + 1);
    }
    return code.toString();
  }

  /// The end of the comment or literal that starts at `at`; `at` itself if none starts there.
  private int endOfCommentOrLiteral(int at) {
    char first = text.charAt(at);
    if (first != '/' && first != '"' && first != '\'') {
      return at;
    }
    if (text.startsWith("//", at)) {
      return endOfLine(at);
    }
    if (text.startsWith("/*", at)) {
      return after("*/", at + 2);
    }
    if (text.startsWith(TEXT_BLOCK, at)) {
      return endOfLiteral(TEXT_BLOCK, at + TEXT_BLOCK.length(), text.length());
    }
    return first == '"' || first == '\''
        ? endOfLiteral(String.valueOf(first), at + 1, endOfLine(at))
        : at;
  }

  private int endOfLiteral(String delimiter, int from, int limit) {
    int at = from;
    while (at < limit && !text.startsWith(delimiter, at)) {
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    return Math.min(at + delimiter.length(), limit);
  }

  private int endOfLine(int from) {
    int end = text.indexOf('\n', from);
    return end < 0 ? text.length() : end;
  }

  private int after(String delimiter, int from) {
    int found = text.indexOf(delimiter, from);
    return found < 0 ? text.length() : found + delimiter.length();
  }

  /// The line, from 1, of a position in the text.
  int lineOf(int position) {
    return (int) text.substring(0, position).chars().filter(c -> c == '\n').count() + 1;
  }
}
