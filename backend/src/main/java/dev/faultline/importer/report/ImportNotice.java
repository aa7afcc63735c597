package dev.faultline.importer.report;

/// Something in the notes that the author should look at.
///
/// @param file the path below the source folder
/// @param line in that file, from 1
public record ImportNotice(String file, int line, ImportMessage message) {
  public ImportNotice {
    file = ImportMessage.printable(file);
  }
}
