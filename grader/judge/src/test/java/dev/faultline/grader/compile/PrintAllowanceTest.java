package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.sim.Sentence;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.metering.PrintMeter;
import dev.faultline.sim.metering.StrategyAbortError;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Print statements have an allowance of their own, which pays for nothing else.
@Tag("slow")
class PrintAllowanceTest {
  private static final long BUDGET = 400_000;

  @AfterEach
  void pause() {
    Meter.begin(BUDGET);
    Meter.pause();
  }

  @Test
  void everyKindOfStatementFitsAndCostsTheSameWhetherOrNotItIsShown() {
    Supplier<?> sample =
        sample(
            """
            static java.util.logging.Logger logger = java.util.logging.Logger.getGlobal();
            void debug(String format, Object... values) { IO.println("n1 " + format.formatted(values)); }
            void switchedOff(String line) {}
            String describe() { return "log=" + log; }
            public String toString() {
              var text = new StringBuilder(String.format("%d", count));
              for (Entry entry : log) { text.append(entry.term()); }
              return text.toString();
            }
            """,
            """
            System.out.println(i + (i > 9 ? " log=" + log : ""));
            String line = log.toString();
            System.err.printf("%d %s%n", i, line);
            debug("%s " + log, this);
            switchedOff("" + log);
            logger.info(() -> "" + log);
            System.getLogger("").log(System.Logger.Level.INFO, describe());
            List.of(log).forEach(System.out::println);
            var map = new TreeMap<>(Map.of(1, 2));
            IO.println(Collections.unmodifiableMap(map));
            count += map.entrySet().size();
            """);

    assertThat(steps(sample, true)).isEqualTo(steps(sample, false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "IO.println(kept = \"\" + log);",
        "String text = \"\" + log; IO.println(text); count += text.length();",
        "IO.println(builder.append(log));",
        "IO.println(log.removeIf(it -> it.term() < 0));",
        "printAndKeep(\"\" + log);",
        "IO.println(this);"
      })
  void workThatTheStrategyCanUseIsCharged(String statement) {
    Supplier<?> sample =
        sample(
            """
            String kept;
            StringBuilder builder = new StringBuilder();
            void printAndKeep(String text) { IO.println(text); kept = text; }
            """
                + (statement.contains("this")
                    ? "public String toString() { return kept = \"\" + log; }"
                    : ""),
            statement);

    assertThatThrownBy(() -> steps(sample, false)).isInstanceOf(StrategyAbortError.class);
    assertThat(Meter.used()).isGreaterThan(BUDGET);
  }

  @Test
  void sideEffectsOfToStringAreNeverSkipped() {
    Supplier<?> sample =
        sample(
            "int next() { return count++; } public String toString() { return \"\" + next(); }",
            "IO.println(log + \" \" + this);");
    begin(false);

    assertThat(sample.get()).isEqualTo("100");
  }

  @Test
  void statementBeyondTheAllowanceIsNamed() {
    Supplier<?> sample = sample("", "IO.println(Collections.nCopies(1_000, log));");

    assertThatThrownBy(() -> steps(sample, false))
        .isInstanceOfSatisfying(
            StrategyAbortError.class,
            it ->
                assertThat(it.sentence("n1"))
                    .isEqualTo(Sentence.of("print.stopped.steps", "n1", "Sample.java:4")));
  }

  private static void begin(boolean isShown) {
    Meter.begin(BUDGET);
    PrintMeter.beginRun(isShown);
  }

  private static long steps(Supplier<?> sample, boolean isShown) {
    begin(isShown);
    var _ = sample.get();
    return Meter.used();
  }

  private static Supplier<?> sample(String members, String statements) {
    begin(false);
    return Compiled.load(
        Compiled.metered(
            """
            import java.util.*;
            class Sample implements java.util.function.Supplier<String> {
              public String get() {
                for (int i = 0; i < 100; i++) { %s }
                return "" + count;
              }
              record Entry(int term) {}
              List<Entry> log = new ArrayList<>(Collections.nCopies(300, new Entry(1)));
              int count;
              %s
            }
            """
                .formatted(statements, members)));
  }
}
