package dev.faultline.stores;

import dev.faultline.engine.spring.database.InMemoryH2;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/// A spec's rules and remote services are written for H2, and stay there. They read a copy of the
/// rows that the service has committed on the real server.
final class MirroredLedgers implements AutoCloseable {

  private final InMemoryH2 h2 = new InMemoryH2();
  private final Connection copy = h2.open().connection();
  private final Connection real;
  private final List<String> tables;
  private boolean isStale = true;

  /// @param tables their quoted names
  MirroredLedgers(Connection real, List<String> tables) throws SQLException {
    this.real = real;
    this.tables = tables;
    for (String table : tables) {
      try (Statement select = real.createStatement();
          ResultSet rows = select.executeQuery("SELECT * FROM " + table)) {
        ResultSetMetaData columns = rows.getMetaData();
        StringJoiner definition = new StringJoiner(", ", "CREATE TABLE " + table + " (", ")");
        for (int i = 1; i <= columns.getColumnCount(); i++) {
          String type =
              columns.getColumnType(i) == Types.CHAR ? "VARCHAR" : columns.getColumnTypeName(i);
          definition.add("`" + columns.getColumnName(i) + "` " + type);
        }
        ScheduledMariaDb.execute(copy, definition.toString());
      }
    }
  }

  Connection open() throws SQLException {
    Connection outside = h2.openOutside();
    return ScheduledMariaDb.proxy(
        Connection.class,
        (_, method, arguments) -> {
          if (isStale) {
            isStale = false;
            copyRows();
          }
          return ScheduledMariaDb.forward(outside, method, arguments);
        });
  }

  /// Notes that the committed rows may have changed.
  void invalidate() {
    isStale = true;
  }

  private void copyRows() throws SQLException {
    for (String table : tables) {
      ScheduledMariaDb.execute(copy, "DELETE FROM " + table);
      try (Statement select = real.createStatement();
          ResultSet rows = select.executeQuery("SELECT * FROM " + table)) {
        int columns = rows.getMetaData().getColumnCount();
        String values = String.join(", ", Collections.nCopies(columns, "?"));
        try (PreparedStatement insert =
            copy.prepareStatement("INSERT INTO " + table + " VALUES (" + values + ")")) {
          while (rows.next()) {
            for (int i = 1; i <= columns; i++) {
              insert.setString(i, rows.getString(i));
            }
            insert.execute();
          }
        }
      }
    }
  }

  @Override
  public void close() {
    h2.close();
  }
}
