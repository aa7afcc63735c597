package dev.faultline.engine.spring.declared;

import dev.faultline.custom.run.SpecException;
import dev.faultline.engine.spring.database.SqlErrors;
import dev.faultline.engine.spring.database.SqlRules;
import dev.faultline.engine.spring.step.StepCodec;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.core.namedparam.NamedParameterUtils;

/// One statement of a spec, which the allow-list has accepted.
///
/// @param text with `?` for each parameter
/// @param parameters their names, in order
/// @param origin its stack trace has the line that declares the statement
record SpecSql(String text, List<String> parameters, Throwable origin) {

  private static final int MAX_CHARACTERS = 10_000;
  private static final int MAX_STATEMENTS = 20;

  /// The statements that create and fill tables.
  static List<SpecSql> schema(String sql) {
    return split(sql).stream()
        .map(it -> accepted(it, List.of(), SqlRules.schemaRefusal(it)))
        .toList();
  }

  /// The statements that read or change rows.
  ///
  /// @param names those that may occur as `:name`
  static List<SpecSql> statements(String sql, List<String> names) {
    return split(sql).stream().map(it -> statement(it, names)).toList();
  }

  private static SpecSql statement(String sql, List<String> names) {
    Map<String, String> itself = names.stream().collect(Collectors.toMap(it -> it, it -> it));
    try {
      String text = NamedParameterUtils.parseSqlStatementIntoString(sql);
      List<String> used =
          Stream.of(NamedParameterUtils.buildValueArray(sql, itself)).map(String::valueOf).toList();
      return accepted(text, used, SqlRules.refusal(text));
    } catch (InvalidDataAccessApiUsageException _) {
      throw SpecException.here("service.parameter", StepCodec.plain(sql), names);
    }
  }

  private static List<String> split(String sql) {
    SpecException.checkRange("SQL (characters)", sql.length(), 1, MAX_CHARACTERS);
    List<String> statements = SqlRules.statementsOf(sql);
    SpecException.checkRange("SQL (statements)", statements.size(), 1, MAX_STATEMENTS);
    return statements;
  }

  private static SpecSql accepted(String text, List<String> parameters, Optional<String> refusal) {
    if (refusal.isPresent()) {
      throw SpecException.here(
          "service.refused", StepCodec.plain(refusal.get()), StepCodec.plain(text));
    }
    return new SpecSql(text, parameters, new Throwable());
  }

  boolean changesRows() {
    return SqlRules.changesRows(text);
  }

  SpecException failure(SQLException cause) {
    return failure(SqlErrors.message(cause));
  }

  SpecException failure(String reason) {
    return new SpecException(origin, "service.sql", StepCodec.plain(text), StepCodec.plain(reason));
  }
}
