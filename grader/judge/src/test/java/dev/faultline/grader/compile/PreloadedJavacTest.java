package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.shadow.MeteredJdkFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Preloading depends on timing, so it must not affect any reply.
@Tag("slow")
class PreloadedJavacTest {

  private static final CompilePipeline PIPELINE = new CompilePipeline(MeteredJdkFixture.INDEX);

  static List<Path> harmless() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src", "test", "resources", "harmless"))) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("harmless")
  @Tag("integration")
  void programsGetTheSameClasses(Path file) throws IOException {
    String name = file.getFileName().toString().replace(".java", "");

    assertThat(compileBothWays(name, Files.readString(file)))
        .isInstanceOf(CompileReply.Compiled.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "class Sample { List<String> neverImported; }",
        "class Sample { Imports ours; }",
        "import java.util.*; class Sample { HashMap<String> map = new TreeMap<>(); }",
        "import java.util.HashMap.Node; class Sample {}",
        "import dev.faultline.sim.metering.Meter; class Sample {}",
        "import java.sql.Date; class Sample {}",
        "package java.util; class List {}",
        "class Sample { class String {} String text = \"\"; }",
        "class Sample extends Record {}",
        "class Sample { void f() { int x = 1 } ",
        ""
      })
  void errorsGetTheSameMessages(String source) throws IOException {
    assertThat(compileBothWays("Sample", source)).isInstanceOf(CompileReply.Invalid.class);
  }

  @Test
  void noStateLeaksBetweenSubmissions() throws IOException {
    String uses =
        """
        class Sample implements java.util.function.Supplier<String> {
          public String get() { return Mine.WORD; }
        }
        """;
    String declares = uses + " class Mine { static final String WORD = \"mine\"; }";

    assertThat(compileBothWays("Sample", declares)).isInstanceOf(CompileReply.Compiled.class);
    assertThat(compileBothWays("Sample", uses)).isInstanceOf(CompileReply.Invalid.class);
  }

  private static CompileReply compileBothWays(String name, String source) throws IOException {
    CompileRequest request =
        new CompileRequest(
            name, Supplier.class.getName(), List.of(new CompilerSource(name + ".java", source)));
    CompileReply usual = PIPELINE.handle(request);
    PIPELINE.preload();
    CompileReply preloaded = PIPELINE.handle(request);

    assertThat(preloaded.toFrame().payload())
        .as("%s", preloaded)
        .isEqualTo(usual.toFrame().payload());
    return preloaded;
  }
}
