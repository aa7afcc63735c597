package dev.faultline.engine.spring.database;

import dev.faultline.sql.TokenizedSql;
import java.util.List;
import java.util.function.IntPredicate;

/// The tokens of one statement, by position. A position outside it has the empty word.
final class SqlTokens {

  private final String sql;
  private final List<TokenizedSql.Token> tokens;

  SqlTokens(String sql) {
    this.sql = sql;
    tokens = TokenizedSql.read(sql).tokens();
  }

  int size() {
    return tokens.size();
  }

  /// The keyword or symbol at `index`, in capitals; empty for a literal or a quoted name.
  String word(int index) {
    return index < 0 || index >= size() || tokens.get(index).kind() == TokenizedSql.Kind.QUOTED
        ? ""
        : tokens.get(index).text();
  }

  /// The name at `index`, in capitals and without quotes.
  String name(int index) {
    return tokens.get(index).text();
  }

  /// The token at `index`, as it was written.
  String text(int index) {
    return sql.substring(tokens.get(index).start(), tokens.get(index).end());
  }

  /// The spaces and comments before the token at `index`.
  String gapBefore(int index) {
    return sql.substring(index == 0 ? 0 : tokens.get(index - 1).end(), tokens.get(index).start());
  }

  /// Whether these words begin at `index`.
  boolean has(int index, String... words) {
    for (int i = 0; i < words.length; i++) {
      if (!word(index + i).equals(words[i])) {
        return false;
      }
    }
    return true;
  }

  /// The first position from `start` that `isWanted`, outside any parentheses that open there. If
  /// there is none, it is that of the enclosing `)`, or the end.
  int find(int start, IntPredicate isWanted) {
    int depth = 0;
    for (int i = start; i < size(); i++) {
      if (depth == 0 && (isWanted.test(i) || has(i, ")"))) {
        return i;
      }
      depth += has(i, "(") ? 1 : has(i, ")") ? -1 : 0;
    }
    return size();
  }

  /// Whether the statement has these words outside all parentheses.
  boolean contains(String... words) {
    return has(find(0, i -> has(i, words)), words);
  }
}
