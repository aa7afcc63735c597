package dev.faultline.engine.spring.declared;

import dev.faultline.custom.run.SpecException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.JdbcUtils;

/// Keeps the ledger `requests`: a row for each request and each delivery that has arrived, with a
/// column for each parameter of the service's methods.
final class RequestLog {

  static final String TABLE = "requests";

  private static final List<String> OWN_COLUMNS =
      List.of("id", "method", "attempts", "sent_ms", "answered_ms", "result");

  private final Ledgers ledgers;
  private final List<Integer> arrived = new ArrayList<>();

  RequestLog(Ledgers ledgers) {
    this.ledgers = ledgers;
  }

  static String schemaFor(Iterable<Method> methods) {
    Map<String, String> types = new TreeMap<>();
    for (Method method : methods) {
      for (Parameter parameter : method.getParameters()) {
        String column = JdbcUtils.convertPropertyNameToUnderscoreName(parameter.getName());
        String type = Values.sqlType(parameter.getType());
        if (OWN_COLUMNS.contains(column)
            || !type.equals(types.computeIfAbsent(column, _ -> type))) {
          throw SpecException.here("service.column", parameter.getName(), OWN_COLUMNS);
        }
      }
    }
    StringBuilder sql =
        new StringBuilder(
            "CREATE TABLE requests (id INT PRIMARY KEY, method VARCHAR, attempts INT,"
                + " sent_ms DECIMAL(15, 3), answered_ms DECIMAL(15, 3), result VARCHAR");
    types.forEach((column, type) -> sql.append(", \"").append(column).append("\" ").append(type));
    return sql.append(")").toString();
  }

  void onAttempt(int id, Invocation call, long micros) throws SQLException {
    if (arrived.contains(id)) {
      ledgers.update("UPDATE requests SET attempts = attempts + 1 WHERE id = ?", List.of(id));
      return;
    }
    arrived.add(id);
    List<@Nullable Object> values =
        new ArrayList<>(List.of(id, call.method().getName(), millis(micros)));
    StringBuilder sql = new StringBuilder("INSERT INTO requests (attempts, id, method, sent_ms");
    call.byName()
        .forEach((name, value) -> {
          sql.append(", \"")
              .append(JdbcUtils.convertPropertyNameToUnderscoreName(name))
              .append('"');
          values.add(value);
        });
    ledgers.update(sql + ") VALUES (1" + ", ?".repeat(values.size()) + ")", values);
  }

  void onAnswer(int id, @Nullable String result, long micros) throws SQLException {
    ledgers.update(
        "UPDATE requests SET answered_ms = ?, result = ? WHERE id = ?",
        Arrays.asList(millis(micros), result, id));
  }

  private static BigDecimal millis(long micros) {
    return BigDecimal.valueOf(micros, 3);
  }
}
