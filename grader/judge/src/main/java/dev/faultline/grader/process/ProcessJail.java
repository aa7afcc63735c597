package dev.faultline.grader.process;

import dev.faultline.runner.ProcessReadyMessage;
import dev.faultline.runner.jail.JailPathGrant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Applies the operating system's jail layers to child processes.
///
/// The starting thread applies the outer layer beforehand. The process applies the inner layers
/// itself, after its warm-up.
public interface ProcessJail {

  /// No jail, for measuring its overhead.
  ProcessJail NONE =
      new ProcessJail() {
        @Override
        public JailStatus status() {
          return new JailStatus(true, List.of(), List.of("no jail was asked for"));
        }

        @Override
        public JailStatus status(Duration timeout) {
          return status();
        }

        @Override
        public List<String> arguments() {
          return List.of();
        }

        @Override
        public Process start(ProcessBuilder builder, Policy policy) throws IOException {
          return builder.start();
        }

        @Override
        public void onReady(String program, ProcessReadyMessage readiness) {}
      };

  /// A jail with all layers that this system supports.
  static ProcessJail system() {
    return new LinuxProcessJail(CompletableFuture.completedFuture(List.of()));
  }

  /// Like [#system], but its status is complete only if forbidden calls were attempted and stopped.
  /// For servers, which use the status to decide whose code may run.
  ///
  /// @param cacheFolder the grader's cache folder, if any
  static ProcessJail selfTested(Optional<Path> cacheFolder) {
    return new LinuxProcessJail(ForbiddenCallCheck.shared(cacheFolder));
  }

  /// The files that the outer jail layer lets a process access.
  ///
  /// @param program its name
  /// @param niceness from 0, the normal scheduling priority, to 19, the lowest
  record Policy(String program, List<JailPathGrant> grants, int niceness) {

    public Policy {
      grants = List.copyOf(grants);
    }
  }

  /// The layers that processes have reported so far.
  JailStatus status();

  /// The status, after waiting up to `timeout` for it to be known.
  JailStatus status(Duration timeout) throws InterruptedException;

  /// Arguments that make a process apply its inner layers.
  List<String> arguments();

  /// Starts a process inside the outer layer.
  Process start(ProcessBuilder builder, Policy policy) throws IOException;

  /// Records the inner layers that a process of `program` has applied.
  void onReady(String program, ProcessReadyMessage readiness);
}
