package dev.faultline.course.roster.sheet;

import dev.faultline.exercise.upload.SourceCharsetDecoder;
import dev.faultline.web.RequestRefusedException;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;

/// Reads an XLSX file, or a text file in any common encoding, as sheets of text.
public final class SpreadsheetReader {

  public static final int MAX_ROWS = 5_000;

  /// Some systems export a web page under the name `.xls`.
  private static final Pattern MARKUP =
      Pattern.compile("(?i)\\s*<(\\?xml|!doctype|html|meta|table)[\\s>]");

  private SpreadsheetReader() {}

  /// The sheets that are not empty, of which there is at least one.
  ///
  /// @throws RequestRefusedException if the file is unreadable, empty or too large
  public static List<Worksheet> read(byte[] file) {
    boolean isZip = file.length > 3 && file[0] == 'P' && file[1] == 'K' && file[2] == 3;
    List<Worksheet> sheets;
    try {
      sheets = isZip ? XlsxReader.read(file) : List.of(DelimitedTextReader.read(text(file)));
    } catch (RequestRefusedException e) {
      throw e;
    } catch (IOException | XMLStreamException | RuntimeException _) {
      // The libraries report a damaged file with many kinds of unchecked exceptions.
      throw RequestRefusedException.field("file", "roster-format");
    }
    sheets = sheets.stream().filter(it -> !it.rows().isEmpty()).toList();
    if (sheets.isEmpty()) {
      throw RequestRefusedException.field("file", "roster-empty");
    }
    return sheets;
  }

  private static String text(byte[] file) throws IOException {
    return SourceCharsetDecoder.of(file)
        .filter(it -> !MARKUP.matcher(it).lookingAt())
        .orElseThrow(IOException::new);
  }
}
