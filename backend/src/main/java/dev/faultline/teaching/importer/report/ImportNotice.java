package dev.faultline.teaching.importer.report;

/// Something in the notes that the author should look at.
///
/// @param file the path below the source folder
/// @param line in that file, from 1; in a notebook, the number of the cell
/// @param kind equal for notices that differ only in their place and their values
public record ImportNotice(String file, int line, ImportMessage message, String kind) {
  public ImportNotice {
    file = ImportMessage.printable(file);
  }

  public ImportNotice(String file, int line, ImportMessage message) {
    this(file, line, message, message.key());
  }

  /// Whether it names a mark that makes its page look private. The mark is its first argument.
  public boolean marksPrivate() {
    return kind.matches("unknown\\.(page.*|text)|file\\.draft");
  }

  /// Whether the lessons may show something that the source keeps private.
  public boolean isCaution() {
    return kind.matches("unknown\\..*|nav\\.(config-outside|unreadable)|file\\.(draft|future)");
  }
}
