package dev.faultline.sql.locking;

import dev.faultline.sql.locking.Expression.Calculation;
import dev.faultline.sql.locking.Expression.Column;
import dev.faultline.sql.locking.Expression.Comparison;
import dev.faultline.sql.locking.Expression.Constant;
import dev.faultline.sql.locking.Expression.Operation;
import dev.faultline.sql.locking.Expression.Sign;
import java.util.ArrayList;
import java.util.List;

/// Reads calculations and comparisons on the columns of one table.
///
/// @param columns their names
record ExpressionReader(SqlTokenStream pieces, List<String> columns) {

  /// The most numbers, columns and parentheses of one calculation.
  static final int MAX_PARTS = 20;

  /// Comparisons with AND between them, or none at all.
  List<Comparison> where() throws UnsupportedStatement.Sign {
    List<Comparison> where = new ArrayList<>();
    if (pieces.take("WHERE")) {
      do {
        where.add(new Comparison(expression(), sign(), expression()));
      } while (pieces.take("AND"));
    }
    return where;
  }

  Expression expression() throws UnsupportedStatement.Sign {
    return new One().sum();
  }

  /// The index of the column that is named next.
  int column() throws UnsupportedStatement.Sign {
    return columns.indexOf(pieces.name(columns));
  }

  private Sign sign() throws UnsupportedStatement.Sign {
    if (pieces.take("=")) {
      return Sign.EQUAL;
    }
    if (pieces.take("<")) {
      return pieces.take(">") ? Sign.UNEQUAL : pieces.take("=") ? Sign.LESS_OR_EQUAL : Sign.LESS;
    }
    pieces.expect(">");
    return pieces.take("=") ? Sign.GREATER_OR_EQUAL : Sign.GREATER;
  }

  /// One calculation, which counts its parts.
  private final class One {

    private int parts;

    private Expression sum() throws UnsupportedStatement.Sign {
      Expression sum = product();
      while (true) {
        if (pieces.take("+")) {
          sum = new Calculation(Operation.PLUS, sum, product());
        } else if (pieces.take("-")) {
          sum = new Calculation(Operation.MINUS, sum, product());
        } else {
          return sum;
        }
      }
    }

    private Expression product() throws UnsupportedStatement.Sign {
      Expression product = part();
      while (pieces.take("*")) {
        product = new Calculation(Operation.TIMES, product, part());
      }
      return product;
    }

    private Expression part() throws UnsupportedStatement.Sign {
      if (++parts > MAX_PARTS) {
        throw new UnsupportedStatement.Sign(
            UnsupportedStatement.Why.LONG, String.valueOf(MAX_PARTS));
      }
      if (pieces.isNumber()) {
        return new Constant(pieces.number());
      }
      if (pieces.take("-")) {
        return new Constant(-pieces.number());
      }
      if (pieces.take("(")) {
        Expression inner = sum();
        pieces.expect(")");
        return inner;
      }
      if (pieces.take("MOD")) {
        pieces.expect("(");
        Expression left = sum();
        pieces.expect(",");
        Expression right = sum();
        pieces.expect(")");
        return new Calculation(Operation.REMAINDER, left, right);
      }
      return new Column(column());
    }
  }
}
