package dev.faultline.engine.spring.database;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the spellings of MySQL that H2 lacks, or silently gives another meaning.
final class MySqlOnlySyntax {

  private static final Set<String> AFTER_ASSIGNMENTS = Set.of("WHERE", "ORDER", "LIMIT");

  /// @param key of the message that names the replacement
  record Refusal(String key, String words) {}

  private MySqlOnlySyntax() {}

  static Optional<Refusal> find(String sql) {
    SqlTokens tokens = new SqlTokens(sql);
    for (int i = 0; i < tokens.size(); i++) {
      Refusal refusal = null;
      if (tokens.has(i, "FOR", "SHARE") || tokens.has(i, "LOCK", "IN", "SHARE")) {
        refusal =
            new Refusal(
                "stopped.sql.lock", tokens.has(i, "FOR") ? "FOR SHARE" : "LOCK IN SHARE MODE");
      } else if (tokens.has(i, "GET_LOCK", "(") || tokens.has(i, "NOWAIT")) {
        refusal = new Refusal("stopped.sql.lock", tokens.word(i));
      } else if (tokens.has(i, "|", "|") || tokens.has(i, "&", "&")) {
        refusal = new Refusal("stopped.sql.operator", tokens.word(i).repeat(2));
      } else if (tokens.text(i).startsWith("\"")) {
        refusal = new Refusal("stopped.sql.quotes", tokens.text(i));
      } else if (tokens.has(i, ")", "AS") && tokens.has(i + 3, "ON", "DUPLICATE")) {
        refusal = new Refusal("stopped.sql.row-alias", tokens.text(i + 2));
      }
      if (refusal != null) {
        return Optional.of(refusal);
      }
    }
    return findInWrite(tokens).or(() -> findReadAfterAssignment(tokens));
  }

  private static Optional<Refusal> findInWrite(SqlTokens tokens) {
    String verb = tokens.word(0);
    if (!verb.equals("UPDATE") && !verb.equals("DELETE")) {
      return Optional.empty();
    }
    // H2 ignores the order of an UPDATE, and so would change other rows.
    return tokens.contains("JOIN") || tokens.contains("ORDER", "BY")
        ? Optional.of(
            new Refusal(
                "stopped.sql.write", verb + (tokens.contains("JOIN") ? " … JOIN" : " … ORDER BY")))
        : Optional.empty();
  }

  /// In `SET a = a + 1, b = a`, MySQL gives `b` the new value of `a`, and H2 the old one.
  private static Optional<Refusal> findReadAfterAssignment(SqlTokens tokens) {
    int at =
        tokens.has(0, "UPDATE")
            ? tokens.find(0, i -> tokens.has(i, "SET"))
            : tokens.find(0, i -> tokens.has(i - 2, "DUPLICATE", "KEY", "UPDATE"));
    List<String> assigned = new ArrayList<>();
    do {
      int equals = tokens.find(at + 1, i -> tokens.has(i, "="));
      if (!tokens.has(equals, "=")) {
        break;
      }
      at =
          tokens.find(
              equals, i -> tokens.has(i, ",") || AFTER_ASSIGNMENTS.contains(tokens.word(i)));
      for (int i = equals + 1; i < at; i++) {
        if (tokens.has(i, "SELECT")) {
          i = tokens.find(i, _ -> false);
        } else if (assigned.contains(tokens.name(i)) && !tokens.has(i - 2, "VALUES", "(")) {
          return Optional.of(new Refusal("stopped.sql.assigned", tokens.text(i)));
        }
      }
      assigned.add(tokens.name(equals - 1));
    } while (tokens.has(at, ","));
    return Optional.empty();
  }
}
