package dev.faultline.grader.process;

import static dev.faultline.grader.process.ProcessFixtures.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.grader.compile.Compiled;
import dev.faultline.runner.GradingJob;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// A dead process is replaced even if no request is waiting.
@Tag("integration")
class ProcessReplacementTest {

  private final RecordingJail jail = new RecordingJail();

  @Test
  void runnerThatIsKilledWhileItWaitsIsReplaced() throws Exception {

    try (RunnerPool runners = ProcessFixtures.runners(jail, 2)) {
      await(() -> runners.ready() == 2);
      List<ProcessHandle> before = jail.alive("runner");

      before.getFirst().destroyForcibly();

      await(() -> startedSince("runner", before).size() == 1);
      await(() -> runners.ready() == 2);
      assertThat(startedSince("runner", before)).hasSize(1);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void runnerThatIsStoppedWhileItWaitsIsReplaced() throws Exception {

    try (RunnerPool runners = ProcessFixtures.runners(jail, 1)) {
      await(() -> runners.ready() == 1);
      List<ProcessHandle> before = jail.alive("runner");

      new ProcessBuilder("kill", "-STOP", String.valueOf(before.getFirst().pid()))
          .start()
          .waitFor();

      await(() -> startedSince("runner", before).size() == 1);
    }
  }

  /// The listener blocks, so the job cannot finish until the test resumes it.
  @Test
  void runnerThatIsKilledAtWorkIsReplacedBeforeTheJobIsOver() throws Exception {

    try (RunnerPool runners = ProcessFixtures.runners(jail, 1)) {
      await(() -> runners.ready() == 1);
      List<ProcessHandle> before = jail.alive("runner");
      CompletableFuture<Void> started = new CompletableFuture<>();
      CompletableFuture<Void> resume = new CompletableFuture<>();
      AtomicReference<Throwable> failure = new AtomicReference<>();
      Thread job = new Thread(() -> run(runners, started, resume, failure));
      job.start();
      started.join();

      before.getFirst().destroyForcibly();

      await(() -> startedSince("runner", before).size() == 1);
      resume.complete(null);
      job.join();
      assertThat(failure.get()).isInstanceOf(ChildProcessException.class);
      await(() -> runners.ready() == 1);
      assertThat(startedSince("runner", before)).hasSize(1);
    }
  }

  @Test
  void compilerThatIsKilledWhileItWaitsIsReplaced() throws Exception {

    try (CompilerPool compilers = ProcessFixtures.compilers(jail, 1)) {
      await(() -> compilers.ready() == 1);
      List<ProcessHandle> before = jail.alive("compiler");

      before.forEach(ProcessHandle::destroyForcibly);

      await(() -> startedSince("compiler", before).size() == 1);
      await(() -> compilers.ready() == 1);
    }
  }

  @Test
  void closedPoolStartsNoRunners() throws Exception {

    RunnerPool runners = ProcessFixtures.runners(jail, 2);
    await(() -> runners.ready() == 2);

    runners.close();

    await(() -> jail.alive("runner").isEmpty());
    LockSupport.parkNanos(PrestartedProcesses.PAUSE.toNanos());
    assertThat(jail.alive("runner")).isEmpty();
  }

  private static void run(
      RunnerPool runners,
      CompletableFuture<Void> started,
      CompletableFuture<Void> resume,
      AtomicReference<Throwable> failure) {
    RunnerPool.Listener blocking =
        _ -> {
          started.complete(null);
          resume.join();
        };
    try {
      runners.run(List.of(new RunnerPool.Work(longJob(), 1, blocking)));
    } catch (ChildProcessException | InterruptedException | RuntimeException e) {
      failure.set(e);
    }
  }

  /// A job whose first family ends quickly and a later one never does: on a busy machine, a finite
  /// job could end before the kill. Each family fails in its first run, and the step budget is
  /// never exhausted.
  private static GradingJob longJob() {
    return new GradingJob(
        "consensus",
        "acceptor",
        "Silent",
        Compiled.unverified(
            "Silent",
            Acceptor.class,
            """
            import dev.faultline.api.*;
            import dev.faultline.engine.consensus.api.*;

            class Silent implements Acceptor {
              static int starts;

              public void start(Context context) {
                starts++;
                while (starts > 20) {
                  Thread.onSpinWait();
                }
              }

              public void onAccept(NodeId from, Accept accept, Context context) {}
              public void onPrepare(NodeId from, Prepare prepare, Context context) {}
            }
            """),
        LongStream.range(0, 30)
            .mapToObj(seed -> new GradingJob.Family("calm", List.of(seed), List.of()))
            .toList(),
        1L << 50,
        false,
        false);
  }

  private List<ProcessHandle> startedSince(String program, List<ProcessHandle> before) {
    return jail.alive(program).stream().filter(process -> !before.contains(process)).toList();
  }
}
