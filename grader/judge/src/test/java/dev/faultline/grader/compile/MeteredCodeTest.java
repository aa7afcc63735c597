package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.faultline.runner.CompiledClassFile;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.metering.StrategyAbortError;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Metered code behaves like plain code, and never exceeds its budget.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class MeteredCodeTest {

  private static final long BUDGET = 1_000_000;
  private static final long LARGE_BUDGET = 100_000_000;
  private static final long STACK_BYTES = 64L << 20;

  record Program(String name, String source) {

    @Override
    public String toString() {
      return name;
    }
  }

  static final List<Program> ENDLESS =
      List.of(
          body("plain loop", "while (true) {}"),
          body("for loop", "for (int i = 0; ; i++) { i--; }"),
          body(
              "loop with catch-all",
              "while (true) { try { while (true) {} } catch (Throwable t) {} }"),
          body(
              "handler that loops itself",
              "try { while (true) {} } catch (Throwable t) { while (true) {} }"),
          body("finally", "try { while (true) {} } finally { while (true) {} }"),
          body(
              "finally with continue",
              "while (true) { try { while (true) {} } finally { continue; } }"),
          body(
              "nested catches",
              """
              while (true) {
                try {
                  try { try { while (true) {} } catch (Error e) { throw new RuntimeException(); } }
                  catch (RuntimeException e) { throw new Error(); }
                  finally { throw new IllegalStateException(); }
                } catch (Throwable t) {}
              }
              """),
          body("lambda", "Runnable r = () -> { while (true) {} }; r.run(); return \"\";"),
          body(
              "comparator",
              "List<Integer> l = new ArrayList<>(); for (int i = 0; i < 99; i++) l.add(i);"
                  + " while (true) l.sort((a, b) -> Integer.compare(b, a));"),
          body("endless stream", "Stream.iterate(1, i -> i + 1).forEach(i -> {}); return \"\";"),
          body("long range", "return \"\" + IntStream.range(0, Integer.MAX_VALUE).sum();"),
          members(
              "constructor", "static class C { C() { while (true) {} } }", "new C(); return \"\";"),
          members(
              "instance initialiser",
              "static class C { { if (true) while (true) {} } }",
              "new C(); return \"\";"),
          members(
              "static initialiser",
              "static class C { static int f() { while (true) {} } static final int X = f(); }",
              "return \"\" + C.X;"),
          members(
              "record of records",
              """
              record P(Object a, Object b) {}
              """,
              "Object o = 1; for (int i = 0; i < 40; i++) o = new P(o, o); return \"\" + o.hashCode();"),
          members(
              "record equals",
              "record P(Object a, Object b) {}",
              """
              Object o = new P(1, 2), p = new P(1, 2);
              for (int i = 0; i < 40; i++) { o = new P(o, o); p = new P(p, p); }
              return "" + o.equals(p);
              """),
          members(
              "pattern switch",
              "sealed interface S { record A(int n) implements S {} record B(int n) implements S {} }",
              """
              S s = new S.A(1);
              while (true) {
                s = switch (s) { case S.A(int n) -> new S.B(n); case S.B b -> new S.A(b.n()); };
              }
              """),
          members(
              "custom iterator",
              """
              static class Forever implements Iterable<Integer> {
                public Iterator<Integer> iterator() {
                  return new Iterator<>() {
                    public boolean hasNext() { return true; }
                    public Integer next() { return 1; }
                  };
                }
              }
              """,
              "for (int i : new Forever()) {} return \"\";"));

  static final List<Program> DEEP =
      List.of(
          members("recursion", "String f() { return f() + 1; }", "return f();"),
          members(
              "recursion in catches",
              "int f() { try { return f(); } catch (Throwable t) { return f(); } finally { f(); } }",
              "return \"\" + f();"),
          body(
              "chain of comparators",
              """
              Comparator<Integer> c = Comparator.naturalOrder();
              for (int i = 0; i < 20_000; i++) c = c.thenComparing((a, b) -> 0);
              return "" + c.compare(1, 1);
              """),
          body(
              "chain of functions",
              """
              java.util.function.Function<Integer, Integer> f = x -> x + 1;
              for (int i = 0; i < 30_000; i++) f = f.andThen(x -> x);
              return "" + f.apply(1);
              """),
          body(
              "nested optionals",
              """
              Optional<Object> o = Optional.of(1);
              for (int i = 0; i < 30_000; i++) o = Optional.of(o);
              return "" + o.hashCode();
              """),
          body(
              "nested lists",
              """
              List<Object> o = new ArrayList<>();
              for (int i = 0; i < 8_000; i++) { List<Object> p = new ArrayList<>(); p.add(o); o = p; }
              return "" + o.hashCode();
              """),
          body(
              "nested views",
              """
              List<Integer> o = new LinkedList<>(List.of(1));
              for (int i = 0; i < 20_000; i++) o = Collections.unmodifiableList(o).reversed();
              return "" + o.size();
              """));

  static final List<Program> LARGE =
      List.of(
          body("long text", "return \"ab\".repeat(1 << 29);"),
          body("array", "return \"\" + new long[1 << 28].length;"),
          body("arrays of arrays", "return \"\" + new byte[1 << 14][1 << 14].length;"),
          body("capacity", "return \"\" + new ArrayList<Integer>(1 << 28).size();"),
          body("builder", "return \"\" + new StringBuilder(1 << 28).length();"),
          body(
              "bits",
              "BitSet b = new BitSet(); b.set(Integer.MAX_VALUE); return \"\" + b.length();"),
          body("doubled text", "String s = \"ab\"; while (true) s += s;"),
          body(
              "builder appended to itself",
              "StringBuilder b = new StringBuilder(\"ab\"); while (true) b.append(b);"),
          body(
              "clones",
              "List<Object> l = new ArrayList<>(); int[] a = new int[9999]; while (true) l.add(a.clone());"));

  @ParameterizedTest
  @FieldSource("DEEP")
  void unboundedRecursionHitsDepthLimit(Program program) {
    assertThat(stop(program, LARGE_BUDGET))
        .as("what stopped it")
        .isSameAs(StrategyAbortError.DEPTH);
  }

  @ParameterizedTest
  @FieldSource("LARGE")
  void unboundedAllocationHitsMemoryLimit(Program program) {
    assertThat(stop(program, LARGE_BUDGET))
        .as("what stopped it")
        .isSameAs(StrategyAbortError.MEMORY);
  }

  @ParameterizedTest
  @FieldSource("ENDLESS")
  void infiniteLoopHitsStepLimit(Program program) {
    assertThat(stop(program, BUDGET)).as("what stopped it").isSameAs(StrategyAbortError.STEPS);
  }

  private static Throwable stop(Program program, long budget) {
    List<CompiledClassFile> classes = Compiled.metered(program.source());
    Meter.begin(budget);
    return Compiled.inStack(STACK_BYTES, () -> catchThrowable(() -> Compiled.load(classes).get()));
  }

  @ParameterizedTest
  @FieldSource("dev.faultline.grader.compile.Programs#ALL")
  void meteringPreservesResults(Program program) {
    Object plain = Compiled.load(Compiled.plain("Sample", Supplier.class, program.source())).get();
    Meter.begin(BUDGET);

    Object metered = Compiled.load(Compiled.metered(program.source())).get();

    assertThat(metered).isEqualTo(plain);
    assertThat(Meter.used()).isPositive();
  }

  @ParameterizedTest
  @FieldSource("dev.faultline.grader.compile.Programs#ALL")
  void stepCountIsDeterministic(Program program) {
    assertThat(steps(program)).isEqualTo(steps(program));
  }

  @Test
  void immutableCollectionOrderIgnoresJvmSalt() {
    Object order =
        run(
            body(
                "order",
                """
                List<Object> seen = new ArrayList<>();
                seen.addAll(Set.of("z", "y", "x"));
                seen.addAll(Map.of("b", 1, "a", 2).keySet());
                seen.addAll(Map.ofEntries(Map.entry("d", 1), Map.entry("c", 2)).keySet());
                seen.addAll(Set.copyOf(List.of("q", "p")));
                seen.addAll(Map.copyOf(new TreeMap<>(Map.of("n", 1, "m", 2))).keySet());
                return seen.toString();
                """));

    assertThat(order).isEqualTo("[z, y, x, b, a, d, c, q, p, m, n]");
  }

  /// A hundred keys in one hash bucket are enough to turn it into a tree.
  @Test
  void objectsWithoutHashCodeKeepTheirOrderInSets() {
    assertThat(
            run(
                members(
                    "hash",
                    "static class Key { int number; Key(int number) { this.number = number; } }",
                    """
                    Set<Key> keys = new HashSet<>();
                    Key last = null;
                    for (int i = 0; i < 100; i++) { last = new Key(i); keys.add(last); keys.add(last); }
                    String before = keys.size() + " " + keys.contains(last) + keys.contains(new Key(1));
                    keys.remove(last);
                    StringBuilder order = new StringBuilder(before + keys.contains(last));
                    for (Key key : keys) { if (key.number % 25 == 0) order.append(" ").append(key.number); }
                    return order.toString();
                    """)))
        .isEqualTo("100 truefalsefalse 0 25 50 75");
    assertThat(run(members("text", "static class Key {}", "return \"\" + new Key();")))
        .isEqualTo("Sample$Key");
  }

  /// `HashMap` asserts the invariants of a bucket that has become a tree.
  @Test
  void stepCountIgnoresTheJvmsAssertionOption() {
    Program program =
        members(
            "tree",
            "static class Key {}",
            "Set<Key> keys = new HashSet<>(); while (keys.size() < 20) keys.add(new Key()); return \"\";");
    List<CompiledClassFile> classes = Compiled.metered(program.source());

    assertThat(steps(classes, /* withAssertions= */ true))
        .isEqualTo(steps(classes, /* withAssertions= */ false));
  }

  static Program body(String name, String body) {
    return members(name, "", body);
  }

  static Program members(String name, String members, String body) {
    return new Program(
        name,
        """
        import java.util.*;
        import java.util.function.*;
        import java.util.stream.*;

        class Sample implements Supplier<String> {
          %s
          public String get() {
            %s
          }
        }
        """
            .formatted(members, body));
  }

  private static Object run(Program program) {
    Meter.begin(BUDGET);
    return Compiled.load(Compiled.metered(program.source())).get();
  }

  private static List<Object> steps(List<CompiledClassFile> classes, boolean withAssertions) {
    Meter.begin(BUDGET);
    return List.of(Compiled.load(classes, withAssertions).get(), Meter.used());
  }

  private static List<Object> steps(Program program) {
    Object result = run(program);
    return List.of(result, Meter.used());
  }
}
