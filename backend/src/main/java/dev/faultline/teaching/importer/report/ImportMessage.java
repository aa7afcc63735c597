package dev.faultline.teaching.importer.report;

import dev.faultline.content.model.Language;
import dev.faultline.content.wording.Messages;
import java.util.Arrays;
import java.util.List;

/// A message for the author, as a key of this package's resource bundle with its arguments.
public record ImportMessage(String key, List<String> arguments) {
  public ImportMessage {
    arguments = List.copyOf(arguments);
  }

  public static ImportMessage of(String key, Object... arguments) {
    return new ImportMessage(key, Arrays.stream(arguments).map(String::valueOf).toList());
  }

  public String text(Language language) {
    Messages messages = new Messages("dev.faultline.teaching.importer.messages", language.locale());
    return printable(messages.format(key, arguments.toArray()));
  }

  /// Replaces the characters with which a note or a file name could control a terminal.
  public static String printable(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
  }
}
