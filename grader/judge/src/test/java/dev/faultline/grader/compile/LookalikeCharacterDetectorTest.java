package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.metering.Meter;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests characters that browsers, input methods and spreadsheets insert into source code.
class LookalikeCharacterDetectorTest {

  private static final String SAMPLE =
      """
      class Sample implements java.util.function.Supplier<String> {
        public String get() { return "a"; }
      }
      """;

  /// The meter is static, and an earlier test may have used up its budget.
  @BeforeEach
  void resetMeter() {
    Meter.begin(100_000);
  }

  /// Byte order mark, no-break space, zero-width space, soft hyphen, ideographic space.
  @ParameterizedTest
  @ValueSource(chars = {'\uFEFF', '\u00A0', '\u200B', '\u00AD', '\u3000'})
  void ignoresInvisibleCharacters(char character) {
    String source = character + SAMPLE.replace("return ", "return " + character);

    assertThat(Compiled.reply("Sample", Supplier.class, source))
        .isInstanceOf(CompileReply.Compiled.class);
  }

  @Test
  void preservesLiterals() {
    String source = SAMPLE.replace("\"a\"", "\"；\u00A0\u200B” // ‘\"");

    assertThat(Compiled.load(Compiled.metered(source)).get()).isEqualTo("；\u00A0\u200B” // ‘");
  }

  @Test
  void reportsFullWidthSymbolWithPositionAndReplacement() {
    SourceDiagnostic diagnostic = errors(SAMPLE.replace("\"a\";", "\"a\"；")).getFirst();

    assertThat(diagnostic.line()).isEqualTo(2);
    assertThat(diagnostic.column()).isEqualTo(35);
    assertThat(diagnostic.en()).contains("“；”", "fullwidth semicolon", "Type “;”");
    assertThat(diagnostic.zh()).contains("“；”", "换成“;”");
  }

  @Test
  void reportsEveryLookalikeAndNoOtherError() {
    assertThat(errors(SAMPLE.replace("get() {", "get（） ｛")))
        .extracting(SourceDiagnostic::code)
        .containsExactly("source.lookalike", "source.lookalike", "source.lookalike");
  }

  @Test
  void reportsForeignLetterInUnresolvedName() {
    String source = SAMPLE.replace("return \"a\"", "String cache = \"a\"; return c\u0430che");

    assertThat(errors(source))
        .singleElement()
        .satisfies(diagnostic -> assertThat(diagnostic.en()).contains("cyrillic small letter a"));
  }

  @Test
  void namesInOtherScriptsAreFine() {
    String source = SAMPLE.replace("return \"a\"", "String 名字 = \"a\", кэш = 名字; return кэш");

    assertThat(Compiled.load(Compiled.metered(source)).get()).isEqualTo("a");
  }

  private static List<SourceDiagnostic> errors(String source) {
    return Compiled.reply("Sample", Supplier.class, source)
            instanceof CompileReply.Invalid(List<SourceDiagnostic> diagnostics)
        ? diagnostics
        : List.of();
  }
}
