package dev.faultline.cli;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ConfigurableApplicationContext;

/// Shuts the server down in a fixed order: requests in flight are completed, verdicts are stored,
/// and the database is closed last. It first waits for a starting server, so that the order is
/// always the same.
final class GracefulShutdown {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

  private final CompletableFuture<Optional<ConfigurableApplicationContext>> server =
      new CompletableFuture<>();
  private final CommandOutput console;
  private volatile boolean requested;

  private GracefulShutdown(CommandOutput console) {
    this.console = console;
  }

  /// Installs the shutdown hook, which waits for {@link #onStarted} or {@link #onNotStarted}.
  static GracefulShutdown install(CommandOutput console) {
    GracefulShutdown shutdown = new GracefulShutdown(console);
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("stop").unstarted(shutdown::run));
    return shutdown;
  }

  /// Registers `context` for shutdown. Returns whether shutdown was already requested.
  boolean onStarted(ConfigurableApplicationContext context) {
    server.complete(Optional.of(context));
    return requested;
  }

  boolean isRequested() {
    return requested;
  }

  void onNotStarted() {
    server.complete(Optional.empty());
  }

  private void run() {
    requested = true;
    server
        .completeOnTimeout(Optional.empty(), START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join()
        .ifPresent(context -> {
          context.close();
          console.report("stopped");
        });
  }
}
