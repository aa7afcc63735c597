package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.meter.MeteringInstrumenter;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.sim.metering.Meter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/// On every path, metered code is charged before it executes, and is not overcharged by much.
@Tag("slow")
class ChargeBeforeExecutionTest {

  private static final Path HARMLESS = Path.of("src", "test", "resources", "harmless");
  private static final int WALKS = 60;
  private static final int FRAME_WORDS = 8;

  /// A small example of each kind of control flow.
  private static final String CONTROL_FLOW =
      """
      class Sample implements java.util.function.Supplier<String> {
        public String get() { return ""; }
        private int one() { return 1; }
        private int many(int a) {
          return a * a + a * a + a * a + a * a + a * a + a * a + a * a + a * a;
        }
        private int calls() { return one(); }
        private int loops(int a) { while (a > 0) { a--; } return a; }
        private Object makes() { return new Object(); }
        private int catches(int a) { try { return 1 / a; } catch (ArithmeticException e) { return 0; } }
        private java.util.function.IntSupplier lambda(int a) { return () -> a + 1; }
        int beginsWithALoop(int a) { do { a -= one(); } while (a > 0); return a; }
        int dense(int a) {
          int b = 0;
          switch (a) {
            case 1: b = 1;
            case 2: b += 2;
            case 3: b += 3; break;
            case 4: return b;
            default: b -= 4;
          }
          return b;
        }
        int sparse(int a) {
          int b = 0;
          switch (a) {
            default: b = 1;
            case 1_000: b += 2;
            case -5_000: b += 3; break;
            case 70_000: b -= 4; return b;
          }
          return b * b;
        }
        int labels(int a) {
          int sum = 0;
          outer:
          for (int i = 0; i < a; i++) {
            for (int j = 0; j < a; j++) {
              if (j == 3) { continue outer; }
              if (i * j > 50) { break outer; }
              sum += j;
            }
            sum *= 2;
          }
          return sum;
        }
        int finallyDone(int a) {
          while (a > 0) {
            try {
              if (a == 7) { continue; }
              if (a == 9) { return one(); }
              a += one();
            } catch (IllegalStateException e) {
              a = 3;
            } finally {
              a--;
            }
          }
          return a;
        }
        boolean shortcuts(int a, int b) {
          return (a > 0 && b > 0 || a < -3) ? a == b || a != 4 && b != 5 : a + b > a * b;
        }
        int sums(int a) {
          int b = a > 0 ? a : -a;
          if (b > 3) { if (b > 5) { b = 1; } else { b = 2; } } else if (b == 0) { b = 7; }
          for (; ; ) { if (b++ > 9) { return b; } }
        }
      }
      """;

  static List<CompilerSource> sources() throws IOException {
    List<CompilerSource> sources = new ArrayList<>();
    sources.add(new CompilerSource("Sample.java", CONTROL_FLOW));
    try (Stream<Path> files = Files.list(HARMLESS)) {
      for (Path file : files.sorted().toList()) {
        sources.add(new CompilerSource(file.getFileName().toString(), Files.readString(file)));
      }
    }
    return sources;
  }

  @ParameterizedTest
  @MethodSource("sources")
  void everyPathIsChargedInAdvance(CompilerSource source) {
    String name = source.name().replace(".java", "");
    List<ClassNode> classes =
        Compiled.plain(name, Supplier.class, source.text()).stream().map(Compiled::node).toList();
    for (ClassNode node : classes) {
      MeteringInstrumenter.desugar(node);
      Map<MethodNode, Integer> frames = new HashMap<>();
      node.methods.forEach(it -> frames.put(it, it.maxLocals + it.maxStack + FRAME_WORDS));
      MeteringInstrumenter.charge(node, /* exceptions= */ Set.of(), /* isTrusted= */ false);
      for (Map.Entry<MethodNode, Integer> method : frames.entrySet()) {
        for (int seed = 0; seed < WALKS; seed++) {
          new RandomMethodPath(method.getKey(), method.getValue(), new Random(seed)).run();
        }
      }
    }
  }

  /// Instructions per iteration: three for the condition, four for the sum, one to count, one to
  /// jump.
  @Test
  void loopIsChargedPerIteration() {
    String loop = "int sum = 0; for (int i = 0; i < %d; i++) { sum += i; } return \"\" + sum;";

    assertThat(steps(loop.formatted(1_001)) - steps(loop.formatted(1))).isEqualTo(9_000);
  }

  @Test
  void smallPrivateMethodIsChargedAtCallSite() {
    String calls = "int sum = 0; for (int i = 0; i < %d; i++) { sum += %s; } return \"\" + sum;";
    String one = "} private int one() { return 1; } int other() { return 2; ";

    long called =
        steps((calls + one).formatted(1_001, "one()")) - steps((calls + one).formatted(1, "one()"));

    // In addition to the loop: five instructions, one of which is a call and costs three.
    assertThat(called).isEqualTo(12_000);
  }

  @Test
  void smallBranchesCostTheSameWhicheverIsTaken() {
    String branch =
        "int a = %d; if (a > 2) { a += 3; } else { a = a * a + 5 * a; } return \"\" + a;";

    assertThat(steps(branch.formatted(1))).isEqualTo(steps(branch.formatted(4)));
  }

  @Test
  void expensiveBranchIsChargedOnlyIfTaken() {
    String branch =
        "int a = %d; if (a > 2) { " + "a = a * 3 + a; ".repeat(9) + "} return \"\" + a;";

    assertThat(steps(branch.formatted(4)) - steps(branch.formatted(1))).isEqualTo(54);
  }

  private static long steps(String body) {
    String source =
        "class Sample implements java.util.function.Supplier<String> { public String get() { "
            + body
            + " } }";
    List<CompiledClassFile> classes = Compiled.unverified("Sample", Supplier.class, source);
    Meter.begin(1_000_000);
    assertThat(Compiled.load(classes).get()).isNotNull();
    return Meter.used();
  }
}
