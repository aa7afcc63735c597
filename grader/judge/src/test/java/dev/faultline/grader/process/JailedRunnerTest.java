package dev.faultline.grader.process;

import static dev.faultline.grader.process.ProcessFixtures.HANG_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.engine.remote.api.RemoteCall;
import dev.faultline.grader.compile.Compiled;
import dev.faultline.grader.shadow.MeteredJdkFixture;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.runner.GradingJob;
import dev.faultline.runner.ProcessReadyMessage;
import dev.faultline.runner.RunnerReport;
import dev.faultline.runner.RunnerReportCodec;
import dev.faultline.runner.ipc.IpcFrame;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runners as a server starts them: from jars, with an AOT cache that was created inside the jail.
@Tag("slow")
class JailedRunnerTest {

  private static final GradingJob ACCEPTOR =
      job("consensus", "acceptor", classes("MyAcceptor", Acceptor.class, acceptor()));
  private static final GradingJob CALL =
      job("remote", "call", classes("MyCall", RemoteCall.class, call()));

  private static JvmCommand command;

  @BeforeAll
  static void train() throws Exception {
    command = command(ProcessJail.system());
    try (RunnerPool runners = ProcessFixtures.runners(ProcessJail.system(), 1)) {
      runners.train(ACCEPTOR);
    }
    Optional<Path> folder = Optional.of(ProcessFixtures.CACHE_FOLDER);
    AotCache cache =
        new AotCache(
            folder,
            ChildProcessClassPath.ofRunner(MeteredJdkFixture.FILE).inJars(folder),
            RunnerJvmOptions.ALL);
    // Another JVM of the tests may be writing it.
    ProcessFixtures.await(() -> cache.file().isPresent());
  }

  @Test
  void runsTheWarmupJob() throws Exception {
    assertThat(reports(command, ACCEPTOR, ACCEPTOR).getLast()).isEqualTo(new RunnerReport.Done());
  }

  @Test
  void runsAnotherEngineAfterWarmup() throws Exception {
    assertThat(reports(command, ACCEPTOR, CALL).getLast()).isEqualTo(new RunnerReport.Done());
  }

  @Test
  void runsWithoutWarmup() throws Exception {
    assertThat(reports(command, null, CALL).getLast()).isEqualTo(new RunnerReport.Done());
  }

  @Test
  void jobThatIsLongerThanTheBufferOfAStreamRuns() throws Exception {
    GradingJob.Family family =
        new GradingJob.Family("calm", LongStream.range(0, 2_000).boxed().toList(), List.of());
    GradingJob many =
        new GradingJob(
            "remote", "call", "MyCall", CALL.classes(), List.of(family), 200_000, true, true);

    assertThat(many.toFrame(IpcFrame.Type.JOB).payload()).hasSizeGreaterThan(8_192);
    assertThat(reports(command, CALL, many).getLast()).isEqualTo(new RunnerReport.Done());
  }

  @Test
  void jailDoesNotChangeReports() throws Exception {
    JvmCommand unjailed = command(ProcessJail.NONE);

    assertThat(reports(command, ACCEPTOR, ACCEPTOR))
        .isEqualTo(reports(unjailed, ACCEPTOR, ACCEPTOR));
    assertThat(reports(command, ACCEPTOR, CALL)).isEqualTo(reports(unjailed, ACCEPTOR, CALL));
  }

  private static JvmCommand command(ProcessJail jail) {
    return ProcessFixtures.runnerCommand(jail, RunnerJvmOptions.ALL);
  }

  private static List<RunnerReport> reports(
      JvmCommand command, @Nullable GradingJob warmup, GradingJob job)
      throws ChildProcessException {
    try (ChildProcess child = command.start()) {
      return child.within(
          HANG_TIMEOUT,
          runner -> {
            runner.send(
                warmup == null
                    ? new IpcFrame(IpcFrame.Type.WARM_UP, new byte[0])
                    : warmup.toFrame(IpcFrame.Type.WARM_UP));
            ProcessReadyMessage.from(runner.receive());
            runner.send(job.toFrame(IpcFrame.Type.JOB));
            return received(runner);
          });
    }
  }

  private static List<RunnerReport> received(ChildProcess runner) throws IOException {
    List<RunnerReport> reports = new ArrayList<>();
    do {
      RunnerReport report = RunnerReportCodec.from(runner.receive());
      if (!(report instanceof RunnerReport.Progress)) {
        reports.add(report);
      }
    } while (reports.isEmpty()
        || !(reports.getLast() instanceof RunnerReport.Done
            || reports.getLast() instanceof RunnerReport.InternalFailure));
    return reports;
  }

  private static GradingJob job(String engine, String role, List<CompiledClassFile> classes) {
    GradingJob.Family calm = new GradingJob.Family("calm", List.of(1L, 2L, 3L), List.of(4L, 5L));
    String className = classes.getFirst().name();
    return new GradingJob(engine, role, className, classes, List.of(calm), 200_000, true, true);
  }

  private static List<CompiledClassFile> classes(String name, Class<?> type, String source) {
    return Compiled.unverified(name, type, source);
  }

  private static String acceptor() {
    return """
    import dev.faultline.api.*;
    import dev.faultline.engine.consensus.api.*;

    class MyAcceptor implements Acceptor {
      public void start(Context context) {}
      public void onAccept(NodeId from, Accept accept, Context context) {
        context.send(from, new Accepted(accept.proposal()));
      }
      public void onPrepare(NodeId from, Prepare prepare, Context context) {}
    }
    """;
  }

  private static String call() {
    return """
    import dev.faultline.api.*;
    import dev.faultline.engine.remote.api.*;

    class MyCall implements RemoteCall {
      public void onCall(Request request, ClientContext context) {
        context.send(context.server(), request);
      }
      public void onRequest(NodeId client, Request request, ServerContext context) {
        context.send(client, context.execute(request));
      }
      public void onReply(Reply reply, ClientContext context) {
        context.complete(reply);
      }
    }
    """;
  }
}
