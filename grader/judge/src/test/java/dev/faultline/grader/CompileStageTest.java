package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.CompileRequest;
import dev.faultline.grader.compile.CompilerSource;
import dev.faultline.grader.process.CompilerPool;
import dev.faultline.grader.process.ProcessFixtures;
import dev.faultline.grader.process.ProcessJail;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Role;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A text is compiled once, and its classes are never taken for those of another.
@Tag("slow")
class CompileStageTest {

  @Test
  void sameTextForTheSameRoleIsCompiledOnce() throws InterruptedException {
    Submission run = Acceptors.submission(Acceptors.RIGHT, Submission.Mode.RUN);
    Submission submit = Acceptors.submission(Acceptors.RIGHT, Submission.Mode.SUBMIT);
    Submission changed = Acceptors.submission(Acceptors.WRONG, Submission.Mode.SUBMIT);
    Engine engine = Engines.named(run.exercise().engine());
    Role role = run.exercise().roleIn(engine);
    Role other =
        engine.roles().stream()
            .filter(it -> it.strategyType() != role.strategyType())
            .findFirst()
            .orElseThrow();
    try (CompilerPool compilers = ProcessFixtures.compilers(ProcessJail.system(), 1)) {
      CompileStage compiling = new CompileStage(compilers, ProcessFixtures.HANG_TIMEOUT);

      CompileReply first = compiling.compileOnce(run, role);

      assertThat(first).isInstanceOf(CompileReply.Compiled.class);
      assertThat(compiling.compileOnce(changed, role)).isNotSameAs(first);
      assertThat(compiling.compileOnce(submit, other)).isInstanceOf(CompileReply.Faulty.class);
      assertThat(compiling.compileOnce(submit, role)).isSameAs(first);
      assertThat(compiling.compile(submit, role)).isNotSameAs(first);
    }
  }

  @Test
  void whatWasAskedForLongestAgoMakesRoom() {
    CompilationCache last = new CompilationCache(250);
    last.keep(request("a"), classes(100));
    last.keep(request("b"), classes(100));
    last.keep(request("b"), classes(100));
    assertThat(last.of(request("a"))).isPresent();

    last.keep(request("c"), classes(100));

    assertThat(last.of(request("b"))).isEmpty();
    assertThat(last.of(request("a"))).isPresent();
    assertThat(last.of(request("c"))).isPresent();
  }

  @Test
  void whatIsTooLargeIsNotKept() {
    CompilationCache last = new CompilationCache(250);
    last.keep(request("a".repeat(100)), classes(100));
    last.keep(request("b"), classes(100));

    assertThat(last.of(request("a".repeat(100)))).isEmpty();
    assertThat(last.of(request("b"))).isPresent();
  }

  private static CompileRequest request(String text) {
    return new CompileRequest("A", "Role", List.of(new CompilerSource("A.java", text)));
  }

  private static CompileReply.Compiled classes(int bytes) {
    return new CompileReply.Compiled(
        List.of(new CompiledClassFile("A", new byte[bytes])), List.of());
  }
}
