package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Meter;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What browsers, input methods and spreadsheets put into a source.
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
  void whatCanNotBeSeenIsReadPast(char character) {
    String source = character + SAMPLE.replace("return ", "return " + character);

    assertThat(Compiled.reply("Sample", Supplier.class, source))
        .isInstanceOf(CompileReply.Compiled.class);
  }

  @Test
  void whatIsWithinALiteralStays() {
    String source = SAMPLE.replace("\"a\"", "\"；\u00A0\u200B” // ‘\"");

    assertThat(Compiled.load(Compiled.metered(source)).get()).isEqualTo("；\u00A0\u200B” // ‘");
  }

  @Test
  void fullWidthSignIsNamedWithItsPlaceAndWhatToType() {
    SourceDiagnostic remark = faulty(SAMPLE.replace("\"a\";", "\"a\"；")).getFirst();

    assertThat(remark.line()).isEqualTo(2);
    assertThat(remark.column()).isEqualTo(35);
    assertThat(remark.en()).contains("“；”", "fullwidth semicolon", "Type “;”");
    assertThat(remark.zh()).contains("“；”", "换成“;”");
  }

  @Test
  void eachOfThemIsNamedAndNothingElse() {
    assertThat(faulty(SAMPLE.replace("get() {", "get（） ｛")))
        .extracting(SourceDiagnostic::code)
        .containsExactly("source.lookalike", "source.lookalike", "source.lookalike");
  }

  @Test
  void letterOfAnotherScriptIsNamedWhereTheNameIsNotFound() {
    String source = SAMPLE.replace("return \"a\"", "String cache = \"a\"; return c\u0430che");

    assertThat(faulty(source))
        .singleElement()
        .satisfies(remark -> assertThat(remark.en()).contains("cyrillic small letter a"));
  }

  @Test
  void namesInOtherScriptsAreFine() {
    String source = SAMPLE.replace("return \"a\"", "String 名字 = \"a\", кэш = 名字; return кэш");

    assertThat(Compiled.load(Compiled.metered(source)).get()).isEqualTo("a");
  }

  private static List<SourceDiagnostic> faulty(String source) {
    return Compiled.reply("Sample", Supplier.class, source)
            instanceof CompileReply.Faulty(List<SourceDiagnostic> remarks)
        ? remarks
        : List.of();
  }
}
