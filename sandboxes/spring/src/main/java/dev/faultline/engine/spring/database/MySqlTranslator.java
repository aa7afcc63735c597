package dev.faultline.engine.spring.database;

import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Rewrites the everyday spellings of MySQL that H2 lacks. Parameters keep their order.
/// [MySqlOnlySyntax] refuses those that have no exact equivalent.
final class MySqlTranslator {

  private static final Map<String, String> FUNCTIONS =
      Map.of("IF", "CASEWHEN", "UTC_TIMESTAMP", "NOW");

  private static final Set<String> UNITS =
      Set.of("SECOND", "MINUTE", "HOUR", "DAY", "MONTH", "YEAR");
  private static final Set<String> BEFORE_COLUMN = Set.of("(", ",", "ADD", "COLUMN");

  private final SqlTokens tokens;

  /// What replaces each token.
  private final String[] texts;

  private MySqlTranslator(String sql) {
    tokens = new SqlTokens(sql);
    texts = IntStream.range(0, tokens.size()).mapToObj(tokens::text).toArray(String[]::new);
  }

  static String toH2(String sql) {
    return new MySqlTranslator(sql).translate();
  }

  private String translate() {
    boolean isSchema = tokens.has(0, "CREATE") || tokens.has(0, "ALTER");
    for (int i = 0; i < texts.length; i++) {
      translateExpression(i);
      if (isSchema) {
        translateDefinition(i);
      }
    }
    translateLockingCount();
    StringBuilder sql = new StringBuilder();
    for (int i = 0; i < texts.length; i++) {
      sql.append(tokens.gapBefore(i)).append(texts[i]);
    }
    return sql.toString();
  }

  private void translateExpression(int at) {
    String word = tokens.word(at);
    if (FUNCTIONS.containsKey(word) && tokens.has(at + 1, "(")) {
      texts[at] = FUNCTIONS.get(word);
    } else if (word.equals("DIV")) {
      texts[at] = "/";
    } else if (word.equals("INTERVAL")) {
      int unit = tokens.find(at + 2, i -> UNITS.contains(tokens.word(i)) || tokens.has(i, ","));
      unit = tokens.has(at + 1, "(") ? tokens.find(at + 2, _ -> false) + 1 : unit;
      if (UNITS.contains(tokens.word(unit))) {
        texts[at] = "(INTERVAL '1' " + tokens.word(unit) + " * CAST(";
        texts[unit] = "AS BIGINT))";
      }
    } else if (tokens.has(at, "DATE_ADD", "(") || tokens.has(at, "DATE_SUB", "(")) {
      int comma = tokens.find(at + 2, i -> tokens.has(i, ","));
      if (tokens.has(comma, ",", "INTERVAL")) {
        texts[at] = "(CAST";
        texts[comma] = " AS TIMESTAMP) " + (word.equals("DATE_ADD") ? "+" : "-");
      }
    }
  }

  private void translateDefinition(int at) {
    if (tokens.has(at, "ENGINE", "=", "INNODB")) {
      texts[at] = texts[at + 1] = texts[at + 2] = " ";
    } else if (tokens.has(at, "USING", "BTREE")) {
      texts[at] = texts[at + 1] = " ";
    } else if (tokens.has(at, "JSON") && BEFORE_COLUMN.contains(tokens.word(at - 2))) {
      // H2 would store a string as a JSON string, in quotes.
      texts[at] = "TEXT";
    } else if (tokens.has(at, ",", "ADD") && tokens.has(0, "ALTER", "TABLE")) {
      texts[at] = "; ALTER TABLE " + tokens.text(2) + " ";
    } else if (tokens.has(at, "UNSIGNED")) {
      // H2 ignores the word. The column's name precedes INT or INT(11).
      int column = at - (tokens.has(at - 1, ")") ? 5 : 2);
      if (BEFORE_COLUMN.contains(tokens.word(column - 1))) {
        int end = tokens.find(at, i -> tokens.has(i, ",") || tokens.has(i, "AFTER"));
        texts[end - 1] += " CHECK (" + tokens.text(column) + " >= 0)";
      }
    }
  }

  /// H2 locks rows only in a query that does not aggregate them.
  private void translateLockingCount() {
    int from = tokens.find(0, i -> tokens.has(i, "FROM"));
    boolean isCount =
        tokens.has(0, "SELECT", "COUNT", "(", "*", ")")
            || tokens.has(0, "SELECT", "COUNT", "(", "1", ")");
    if (isCount
        && tokens.has(texts.length - 2, "FOR", "UPDATE")
        && tokens.find(0, i -> tokens.has(i, ",") || tokens.has(i, "FROM")) == from
        && tokens.has(from, "FROM")
        && !tokens.contains("LIMIT")) {
      texts[from] = "FROM (SELECT 1 AS one FROM";
      texts[texts.length - 1] = "UPDATE) counted";
    }
  }
}
