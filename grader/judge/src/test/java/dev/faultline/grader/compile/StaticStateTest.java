package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.runner.CompiledClassFile;
import dev.faultline.sim.metering.NodeStatics;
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

  @Test
  void constantsAreNotRewritten() {
    assertThat(Compiled.metered(source("static final List<Integer> ALL = List.of(1);")))
        .extracting(CompiledClassFile::name)
        .containsExactly("Sample");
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

  private static CompileReply reply(String members) {
    return Compiled.reply(new CompilerSource("Sample.java", source(members)));
  }

  private static String source(String members) {
    return """
    import dev.faultline.api.*;
    import dev.faultline.engine.consensus.api.*;
    import java.util.*;
    class Sample implements java.util.function.Supplier<String> {
      %s
      public String get() { return ""; }
    }
    """
        .formatted(members);
  }
}
