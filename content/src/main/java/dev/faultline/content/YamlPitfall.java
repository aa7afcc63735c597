package dev.faultline.content;

import dev.faultline.content.wording.AuthoringError;

/// A line of YAML that means something other than its author intended.
///
/// @param index of the line, from 0
/// @param mended the line as it was meant, so that what comes behind it can be read; the same where
///   that is not clear
record YamlPitfall(int index, AuthoringError mistake, String mended) {

  /// Whether it is what `other` was, so that mending that did not help.
  boolean isAgain(YamlPitfall other) {
    return index == other.index && mistake.key().equals(other.mistake.key());
  }

  /// `value` in quotation marks.
  static String quoted(String value) {
    return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /// One of a full-width character in `line`.
  static YamlPitfall ofFullWidth(int index, String line, String mended, char strange) {
    return new YamlPitfall(
        index, AuthoringError.of("yaml.full-width", line.strip(), mended.strip(), strange), mended);
  }
}
