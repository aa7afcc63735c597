package dev.faultline.intake;

import dev.faultline.intake.Unread.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/// A single file, and what it turns out to be.
final class Opened {

  /// Far more than the grader takes, which says so itself of what it gets.
  private static final int MAX_MEBIBYTES = 4;

  /// Gradescope's metadata includes the autograder's output for every attempt.
  private static final int MAX_METADATA_MEBIBYTES = 64;

  /// Tells source in a `.txt` from a letter.
  private static final Pattern STRATEGY =
      Pattern.compile("(?m)^\\h*+import\\s++dev\\.faultline\\.");

  private Opened() {}

  /// A file that lay in a folder: what it is goes by its name.
  static Item found(String name, Instant changedAt, Content content, Zip.Scope scope)
      throws IOException {
    if (FileNames.isZip(name)) {
      return Zip.packed(name, content, scope);
    }
    if (FileNames.isPacked(name)) {
      return new Item.Closed(name, Unread.of(Reason.PACKED_OTHERWISE, name));
    }
    if (FileNames.isJava(name)) {
      return source(name, changedAt, content, scope.room());
    }
    if (name.equals(GradescopeMetadata.FILE_NAME)) {
      return content
          .read(MAX_METADATA_MEBIBYTES << 20, scope.room()::addBytes)
          .<Item>map(bytes -> new Item.Metadata(name, new String(bytes, StandardCharsets.UTF_8)))
          .orElseGet(() -> Room.Limit.ARCHIVE.exceededBy(name, MAX_METADATA_MEBIBYTES));
    }
    if (FileNames.isText(name)
        && source(name, changedAt, content, scope.room()) instanceof Item.Java text) {
      if (PlatformName.isBlackboardReceipt(name)) {
        return new Item.Metadata(name, text.text());
      }
      if (STRATEGY.matcher(text.text()).find()) {
        return text;
      }
    }
    return new Item.Other(name);
  }

  /// A file that somebody named: source whatever it is called, if it is text.
  static Item named(String name, Instant changedAt, Content content, Zip.Scope scope)
      throws IOException {
    if (FileNames.isZip(name) || FileNames.isPacked(name) || FileNames.isJava(name)) {
      return found(name, changedAt, content, scope);
    }
    Item source = source(name, changedAt, content, scope.room());
    return source instanceof Item.Closed(_, Unread why) && why.reason() == Reason.NOT_TEXT
        ? new Item.Other(name)
        : source;
  }

  private static Item source(String name, Instant changedAt, Content content, Room room)
      throws IOException {
    Optional<byte[]> bytes = content.read(MAX_MEBIBYTES << 20, room::addBytes);
    if (bytes.isEmpty()) {
      return new Item.Closed(name, Unread.of(Reason.TOO_LARGE, name, MAX_MEBIBYTES));
    }
    Optional<String> text = SourceText.of(bytes.get());
    return text.isPresent()
        ? new Item.Java(name, changedAt, text.get())
        : new Item.Closed(name, Unread.of(Reason.NOT_TEXT, name));
  }
}
