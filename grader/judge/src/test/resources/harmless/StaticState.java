// answers: 1 8 [base, derived, ADD, MAX] 2.5 5 3 11 1 true add 1 [ADD, MAX]
import java.util.*;
import java.util.function.*;

/// Every start of every node must find all of this state fresh, also in a reused runner.
public class StaticState implements Supplier<String> {
  static int calls;
  static final long[] TABLE = {7};
  static final List<String> ORDER = new ArrayList<>();

  interface Cells {
    int[] CELL = {0};
  }

  static class Base {
    static double sum = 1.5;

    static {
      ORDER.add("base");
    }
  }

  static class Derived extends Base implements Cells {
    static {
      ORDER.add("derived");
    }
  }

  static class Unused {
    static {
      ORDER.add("unused");
    }
  }

  enum Operator {
    ADD(calls > 0 ? Integer::sum : null),
    MAX {
      int uses;

      @Override
      long use() {
        return ++uses;
      }
    };

    static final Map<String, Operator> BY_NAME = new HashMap<>();

    static {
      for (Operator it : values()) {
        BY_NAME.put(it.name(), it);
      }
    }

    final IntBinaryOperator function;
    long total = 10;

    Operator() {
      this(Math::max);
    }

    Operator(IntBinaryOperator function) {
      this.function = function;
      ORDER.add(name());
    }

    long use() {
      assert total == 10;
      return ++total;
    }
  }

  public String get() {
    calls++;
    new Derived();
    Operator first = Operator.ADD;
    String name = switch (first) {
      case ADD -> "add";
      case MAX -> "max";
    };
    return calls + " " + ++TABLE[0] + " " + ORDER + " " + ++Derived.sum
        + " " + first.function.applyAsInt(2, 3) + " " + Operator.MAX.function.applyAsInt(2, 3)
        + " " + first.use() + " " + Operator.MAX.use() + " " + (Operator.BY_NAME.get("ADD") == first)
        + " " + name + " " + ++Derived.CELL[0] + " " + EnumSet.allOf(Operator.class);
  }
}
