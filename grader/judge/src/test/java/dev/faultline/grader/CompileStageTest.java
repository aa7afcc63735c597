package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.CompileRequest;
import dev.faultline.grader.compile.CompilerSource;
import dev.faultline.grader.process.CompilerPool;
import dev.faultline.grader.process.ProcessFixtures;
import dev.faultline.grader.process.ProcessJail;
import dev.faultline.grader.process.RecordingJail;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Role;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A source is compiled once, and its cached classes are never returned for another source.
@Tag("slow")
class CompileStageTest {

  @Test
  void sameTextForTheSameRoleIsCompiledOnce() throws InterruptedException {
    Submission run = Acceptors.submission(Acceptors.CORRECT, Submission.Mode.RUN);
    Submission submit = Acceptors.submission(Acceptors.CORRECT, Submission.Mode.SUBMIT);
    Submission changed = Acceptors.submission(Acceptors.WRONG, Submission.Mode.SUBMIT);
    Engine engine = Engines.named(run.exercise().engine());
    Role role = run.exercise().resolveRole();
    Role other =
        engine.roles().stream()
            .filter(it -> it.strategyType() != role.strategyType())
            .findFirst()
            .orElseThrow();
    try (CompilerPool compilers = ProcessFixtures.compilers(ProcessJail.system(), 1)) {
      CompileStage stage = new CompileStage(compilers, ProcessFixtures.HANG_TIMEOUT);

      CompileReply first = stage.compileCached(run, role);

      assertThat(first).isInstanceOf(CompileReply.Compiled.class);
      assertThat(stage.compileCached(changed, role)).isNotSameAs(first);
      assertThat(stage.compileCached(submit, other)).isInstanceOf(CompileReply.Invalid.class);
      assertThat(stage.compileCached(submit, role)).isSameAs(first);
      assertThat(stage.compile(submit, role)).isNotSameAs(first);
    }
  }

  @Test
  @Tag("integration")
  void secondCompilerStartsWhenRequestsOverlap() throws Exception {
    // Type inference takes exponential time, so javac never finishes this.
    String nested = "java.util.Optional.of(true ? ".repeat(30) + "1" + " : null)".repeat(30);
    Submission endless =
        Acceptors.submission(
            Acceptors.acceptor("", "var o = " + nested + ";"), Submission.Mode.RUN);
    Submission correct = Acceptors.submission(Acceptors.CORRECT, Submission.Mode.RUN);
    Role role = correct.exercise().resolveRole();
    RecordingJail jail = new RecordingJail();
    try (CompilerPool compilers = ProcessFixtures.compilers(jail, 2)) {
      CompileStage stage = new CompileStage(compilers, ProcessFixtures.HANG_TIMEOUT);
      var first = new FutureTask<>(() -> stage.compile(endless, role));
      Thread thread = Thread.ofPlatform().daemon().start(first);
      ProcessFixtures.await(
          () -> Arrays.toString(thread.getStackTrace()).contains("ChildProcess.within"));
      assertThat(jail.alive("compiler")).hasSize(1);

      assertThat(stage.compile(correct, role)).isInstanceOf(CompileReply.Compiled.class);

      assertThat(first.isDone()).isFalse();
    }
  }

  @Test
  void evictsLeastRecentlyUsed() {
    CompilationCache cache = new CompilationCache(250);
    cache.put(request("a"), classes(100));
    cache.put(request("b"), classes(100));
    cache.put(request("b"), classes(100));
    assertThat(cache.get(request("a"))).isPresent();

    cache.put(request("c"), classes(100));

    assertThat(cache.get(request("b"))).isEmpty();
    assertThat(cache.get(request("a"))).isPresent();
    assertThat(cache.get(request("c"))).isPresent();
  }

  @Test
  void doesNotCacheOversizedEntry() {
    CompilationCache cache = new CompilationCache(250);
    cache.put(request("a".repeat(100)), classes(100));
    cache.put(request("b"), classes(100));

    assertThat(cache.get(request("a".repeat(100)))).isEmpty();
    assertThat(cache.get(request("b"))).isPresent();
  }

  private static CompileRequest request(String text) {
    return new CompileRequest("A", "Role", List.of(new CompilerSource("A.java", text)));
  }

  private static CompileReply.Compiled classes(int bytes) {
    return new CompileReply.Compiled(
        List.of(new CompiledClassFile("A", new byte[bytes])), List.of());
  }
}
