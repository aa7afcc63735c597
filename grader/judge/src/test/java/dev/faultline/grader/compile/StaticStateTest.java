package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.runner.CompiledClassFile;
import dev.faultline.sim.metering.NodeStatics;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which submissions get static fields for each node.
@Tag("slow")
class StaticStateTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static int count;",
        "static final int[] TABLE = {1};",
        "static final List<String> NAMES = new ArrayList<>();",
        "static List<String> names = List.of();",
        "static final Object CELL = new int[1];",
        "interface Names { int[] ALL = {1}; }",
        "record Box(int[] cells) {} static final Box BOX = null;",
        "record Box(Optional<String> inside) {} static final Box BOX = null;",
        "static final Promise PROMISE = null;",
        "static final Context CONTEXT = null;",
        "enum Mode { ON; int count; }",
        "enum Mode { ON { int n; }; }"
      })
  void mutableStateMovesToAHolder(String members) {
    assertThat(Compiled.metered(source(members)))
        .extracting(CompiledClassFile::name)
        .contains(NodeStatics.HOLDER_CLASS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "X = List.of(new StringBuilder());",
        "X = List.of(new int[1]);",
        "X = List.<Object>of(new Object[] {1, new StringBuilder()});",
        "X = List.<int[]>of(new int[][] {{1}});",
        "X = List.of(new StringBuilder[] {new StringBuilder()});",
        "X = Map.ofEntries(Map.entry(1, new StringBuilder()));",
        "X = Arrays.asList(1, 2);",
        "X = List.of(Arrays.asList(1, 2));",
        "X = new String[0];",
        "X = Math.abs(1) == 1 ? List.of() : new ArrayList<>();",
        "X = Math.abs(1) == 1 ? new ArrayList<>() : List.of();",
        "if (Math.abs(1) == 1) X = List.of(); else X = new ArrayList<>();",
        "Object[] cells = {1}; cells[0] = new StringBuilder(); X = List.of(cells);",
        "Object[] cells = {1}; Arrays.fill(cells, new StringBuilder()); X = List.of(cells);",
        "int[] count = {0}; X = (IntSupplier) () -> count[0]++;",
        "int[] count = {0}; X = Comparator.<String>comparingInt(it -> count[0]++);",
        "Supplier<List<String>> empty = ArrayList::new; X = empty.get();"
      })
  void valueThatHidesMutableStateMovesToAHolder(String initialiser) {
    assertThat(classesWithInitialiser(initialiser)).contains(NodeStatics.HOLDER_CLASS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "X = List.of(1);",
        "X = new Object();",
        "X = List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);",
        "X = Map.ofEntries(Map.entry(1, List.of(2)));",
        "String[] names = new String[0]; X = List.of(names);",
        "X = Math.abs(1) == 1 ? List.of(1) : List.of(2);",
        "int step = Math.abs(2); X = (IntSupplier) () -> step;",
        "X = Comparator.comparing(String::length).reversed();",
        "X = Map.Entry.<Integer, String>comparingByKey();",
        "X = List.of(NAMES);"
      })
  void constantsAreNotRewritten(String initialiser) {
    assertThat(classesWithInitialiser(initialiser)).containsExactly("Sample");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static final int COUNT = Math.abs(1);",
        "enum Mode { ON } static final Mode MODE = Mode.ON;",
        "record Chain(String name, Chain next) {} static final Chain ONE = new Chain(null, null);"
      })
  void fieldOfAnImmutableTypeIsNotRewritten(String members) {
    assertThat(Compiled.metered(source(members)))
        .extracting(CompiledClassFile::name)
        .doesNotContain(NodeStatics.HOLDER_CLASS);
  }

  @Test
  void staticFieldDoesNotHideAForbiddenCallOnItsLine() {
    assertThat(reply("static long started = System.nanoTime();"))
        .isInstanceOf(CompileReply.Forbidden.class);
  }

  @Test
  void onlyTheNameOfAnOwnClassMayBeRead() {
    assertThat(
            reply("String name(Object o) { return (o != null ? o : this).getClass().getName(); }"))
        .isInstanceOf(CompileReply.Forbidden.class);
    assertThat(reply("interface Named { default String name() { return getClass().getName(); } }"))
        .isInstanceOf(CompileReply.Forbidden.class);
  }

  @Test
  void methodThatGrowsTooLargeIsNamed() {
    assertThat(
            ((CompileReply.Invalid)
                    reply("static int n; void grow() {" + "n++;".repeat(6_000) + "}"))
                .diagnostics())
        .singleElement()
        .returns("source.method-too-large", SourceDiagnostic::code)
        .extracting(SourceDiagnostic::en)
        .asString()
        .contains("grow");
  }

  @ParameterizedTest
  @ValueSource(strings = {"java.sql", "org.slf4j"})
  void missingPackageGetsAdvice(String name) {
    assertThat(((CompileReply.Invalid) reply(name + ".Date date;")).diagnostics().getFirst().en())
        .startsWith("The package " + name + " is not available")
        .doesNotContain("module", "remedy");
  }

  private static List<String> classesWithInitialiser(String initialiser) {
    String members =
        """
        static final List<String> NAMES = List.of("a");
        static final Object X;
        static { %s }
        """
            .formatted(initialiser);
    return Compiled.metered(source(members)).stream().map(CompiledClassFile::name).toList();
  }

  private static CompileReply reply(String members) {
    return Compiled.reply(new CompilerSource("Sample.java", source(members)));
  }

  private static String source(String members) {
    return """
    import dev.faultline.api.*;
    import dev.faultline.engine.consensus.api.*;
    import java.util.*;
    import java.util.function.*;
    class Sample implements Supplier<String> {
      %s
      public String get() { return ""; }
    }
    """
        .formatted(members);
  }
}
