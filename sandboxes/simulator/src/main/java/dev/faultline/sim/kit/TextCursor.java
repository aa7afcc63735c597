package dev.faultline.sim.kit;

import org.jspecify.annotations.Nullable;

/// The position of an [OperationCodec] in the text that it parses.
final class TextCursor {

  final String text;
  int position;

  /// Why the latest well-formed value was rejected, for the error message.
  @Nullable String problem;

  private final boolean allowsMoreWords;

  TextCursor(String text, boolean allowsMoreWords) {
    this.text = text;
    this.allowsMoreWords = allowsMoreWords;
  }

  /// Skips `literal` if it comes next.
  boolean skip(String literal) {
    boolean isNext = text.startsWith(literal, position);
    position += isNext ? literal.length() : 0;
    return isNext;
  }

  boolean isFinished() {
    return position == text.length() || (allowsMoreWords && text.charAt(position) == ' ');
  }
}
