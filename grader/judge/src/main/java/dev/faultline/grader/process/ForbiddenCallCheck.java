package dev.faultline.grader.process;

import dev.faultline.runner.ForbiddenCallMain;
import dev.faultline.runner.ProcessReadyMessage;
import dev.faultline.runner.jail.JailLayer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/// The self-test that shows that the kernel enforces the jail: a throwaway process attempts
/// forbidden calls ([ForbiddenCallMain]).
final class ForbiddenCallCheck {

  /// The name of the process in the jail status.
  static final String PROGRAM = "self-test";

  private static final int KILLED_BY_SIGSYS = 128 + 31;
  private static final int MAX_ATTEMPTS = 3;
  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  private static @Nullable CompletableFuture<List<JailLayer>> shared;

  private ForbiddenCallCheck() {}

  /// The result for this system. The first call starts the check, which runs once per JVM.
  static synchronized CompletableFuture<List<JailLayer>> shared(Optional<Path> cacheFolder) {
    if (shared == null) {
      shared =
          CompletableFuture.supplyAsync(
              () -> failures(ProcessJail.system(), cacheFolder),
              Thread.ofPlatform().daemon().name("jail-self-test")::start);
    }
    return shared;
  }

  /// The layers of `jail` that did not stop a forbidden call. A check that cannot run has failed.
  static List<JailLayer> failures(ProcessJail jail, Optional<Path> cacheFolder) {
    ScheduledExecutorService clock = ProcessEnvironment.clock("jail-self-test-clock");
    try {
      for (int attempt = 1; ; attempt++) {
        try {
          return run(new ProcessEnvironment(jail, clock, cacheFolder));
        } catch (ChildProcessException e) {
          if (attempt == MAX_ATTEMPTS) {
            return List.of(seccompFailure("not tested: " + e.getMessage()));
          }
        }
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("the jail's self-test was interrupted", e);
    } finally {
      clock.shutdownNow();
    }
  }

  private static List<JailLayer> run(ProcessEnvironment environment)
      throws ChildProcessException, InterruptedException {
    JvmCommand command =
        new JvmCommand(
            PROGRAM,
            environment,
            RunnerJvmOptions.ALL,
            ChildProcessClassPath.of(ForbiddenCallMain.class),
            ForbiddenCallMain.class);
    try (ChildProcess child =
        command.start(RunnerJvmOptions.WITHOUT_WARMUP, /* isLowPriority= */ false)) {
      List<JailLayer> failures =
          new ArrayList<>(
              child.within(TIME_LIMIT, it -> ProcessReadyMessage.from(it.receive())).layers());
      int exitCode = child.await(TIME_LIMIT);
      if (exitCode != KILLED_BY_SIGSYS) {
        failures.add(seccompFailure("socket did not kill the process; exit code " + exitCode));
      }
      return List.copyOf(failures);
    }
  }

  private static JailLayer seccompFailure(String detail) {
    return new JailLayer(JailLayer.Kind.SECCOMP, false, detail.replaceAll("\\s+", " "));
  }
}
