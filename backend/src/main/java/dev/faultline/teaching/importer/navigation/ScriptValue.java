package dev.faultline.teaching.importer.navigation;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A value in a JavaScript configuration file. Lines count from 1.
sealed interface ScriptValue {

  /// A string, and the place where it is written.
  record StringLiteral(String text, Path file, int line) implements ScriptValue {}

  record ArrayLiteral(List<ScriptValue> items) implements ScriptValue {}

  record ObjectLiteral(Map<String, ScriptValue> fields) implements ScriptValue {

    /// The value of the first of `keys` that the object has.
    Optional<ScriptValue> field(String... keys) {
      return Stream.of(keys).flatMap(key -> Stream.ofNullable(fields.get(key))).findFirst();
    }

    /// The same if it is a string; otherwise empty.
    String text(String... keys) {
      return field(keys).orElse(this) instanceof StringLiteral it ? it.text() : "";
    }
  }

  /// Any other expression. Its value is unknown, because the file is not executed.
  record Computed(Path file, int line) implements ScriptValue {}
}
