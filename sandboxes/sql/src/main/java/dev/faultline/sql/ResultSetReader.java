package dev.faultline.sql;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// Reads a result set, and truncates it to a readable size.
public final class ResultSetReader {

  /// The most rows of a result that are shown.
  public static final int MAX_ROWS = 50;

  /// The most columns.
  public static final int MAX_COLUMNS = 16;

  /// The most characters of a value; what is cut ends with an ellipsis.
  public static final int MAX_CHARACTERS = 80;

  /// The most characters of an error's message.
  static final int MAX_MESSAGE = 400;

  private ResultSetReader() {}

  static StatementOutcome.Table read(ResultSet result) throws SQLException {
    ResultSetMetaData about = result.getMetaData();
    int width = Math.min(about.getColumnCount(), MAX_COLUMNS);
    List<String> columns = new ArrayList<>();
    for (int column = 1; column <= width; column++) {
      columns.add(cut(about.getColumnLabel(column), MAX_CHARACTERS));
    }
    List<List<String>> rows = new ArrayList<>();
    boolean isCut = about.getColumnCount() > width;
    while (result.next()) {
      if (rows.size() == MAX_ROWS) {
        isCut = true;
        break;
      }
      List<String> row = new ArrayList<>();
      for (int column = 1; column <= width; column++) {
        String value = result.getString(column);
        row.add(value == null ? "NULL" : cut(value, MAX_CHARACTERS));
      }
      rows.add(row);
    }
    return new StatementOutcome.Table(columns, rows, isCut);
  }

  static String cut(String value, int most) {
    return value.length() <= most ? value : value.substring(0, most - 1) + "…";
  }
}
