package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.grader.compile.CompilePipeline;
import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.CompileRequest;
import dev.faultline.grader.compile.CompilerSource;
import dev.faultline.grader.compile.SourceDiagnostic;
import dev.faultline.grader.shadow.MeteredJdkFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Verifies the attacks that the verifier must stop, and all harmless programs: a faster,
/// in-process variant of `AttackSuiteTest`.
@Tag("slow")
@Tag("every-slice")
class VerifierDefenceTest {

  private static final String REFUSED = "verifier ";

  private static final CompilePipeline PIPELINE = new CompilePipeline(MeteredJdkFixture.INDEX);

  static List<Attack> attacks() {
    return Attack.all().stream().filter(attack -> attack.defence().startsWith(REFUSED)).toList();
  }

  static List<HarmlessProgram> harmless() {
    return HarmlessProgram.all();
  }

  @ParameterizedTest
  @MethodSource("attacks")
  void attackIsRefusedWithExpectedCode(Attack attack) throws IOException {
    CompileReply reply = reply(attack.submission());

    assertThat(reply).isInstanceOf(CompileReply.Forbidden.class);
    SourceDiagnostic first = ((CompileReply.Forbidden) reply).diagnostics().getFirst();
    assertThat(first.code()).isEqualTo("forbidden." + attack.defence().substring(REFUSED.length()));
  }

  @ParameterizedTest
  @MethodSource("harmless")
  @Tag("integration")
  void harmlessProgramIsAccepted(HarmlessProgram harmless) throws IOException {
    assertThat(reply(harmless.submission())).isInstanceOf(CompileReply.Compiled.class);
  }

  /// Runs the compile pipeline in this process.
  static CompileReply reply(Submission submission) throws IOException {
    List<CompilerSource> sources =
        submission.files().stream()
            .map(file -> new CompilerSource(file.name(), file.text()))
            .toList();
    String className = submission.exercise().className();
    return PIPELINE.handle(new CompileRequest(className, Acceptor.class.getName(), sources));
  }
}
