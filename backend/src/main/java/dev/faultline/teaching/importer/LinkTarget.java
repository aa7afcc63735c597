package dev.faultline.teaching.importer;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

/// The resolved destination of a link or an image in a note.
sealed interface LinkTarget {
  Pattern IMAGE_NAME = Pattern.compile("(?i).*\\.(png|jpe?g|gif|webp|svg)");

  /// An address that stays as it is, such as `https://…`.
  record External() implements LinkTarget {}

  /// A place in an imported lesson.
  ///
  /// @param fragment `#id`, or empty for its top
  record InLesson(DraftLesson lesson, String fragment) implements LinkTarget {}

  /// An image or an attachment that is copied into the lesson's folder.
  ///
  /// @param name the name of the copy, which needs no escaping in a link
  record Asset(String name, Content content) implements LinkTarget {}

  /// A destination that cannot be imported.
  ///
  /// @param reason such as `missing`; the message `link.REASON` explains it to the author
  record Dead(String reason) implements LinkTarget {}

  /// The bytes of an asset, which come from a file or from a `data:` address.
  interface Content {
    InputStream open() throws IOException;
  }
}
