package dev.faultline.cli;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ConfigurableApplicationContext;

/// Ends the server when the process is told to end, in one order: requests that were begun are
/// answered, what is judged is stored, and the database is closed last. A server that still starts
/// gets ready first, so that there is one order to end it in.
final class Stop {

  private static final Duration START_AT_MOST = Duration.ofSeconds(20);

  private final CompletableFuture<Optional<ConfigurableApplicationContext>> server =
      new CompletableFuture<>();
  private final Console console;
  private volatile boolean called;

  private Stop(Console console) {
    this.console = console;
  }

  /// Waits for the word from now on, and then for {@link #ends} or {@link #endsNothing}.
  static Stop whenTold(Console console) {
    Stop stop = new Stop(console);
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("stop").unstarted(stop::run));
    return stop;
  }

  /// `context` is what there is to end. Returns whether that is to be soon.
  boolean ends(ConfigurableApplicationContext context) {
    server.complete(Optional.of(context));
    return called;
  }

  /// The server did not start.
  void endsNothing() {
    server.complete(Optional.empty());
  }

  private void run() {
    called = true;
    server
        .completeOnTimeout(Optional.empty(), START_AT_MOST.toSeconds(), TimeUnit.SECONDS)
        .join()
        .ifPresent(context -> {
          context.close();
          console.say("stopped");
        });
  }
}
