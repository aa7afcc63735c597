package dev.faultline.panel.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.content.AuthorDemoStrategy;
import dev.faultline.content.FigureValidator.NoRunException;
import dev.faultline.content.trace.CompletedRun;
import dev.faultline.content.trace.FigureRunInputs;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.SourceFile;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs of authors' strategies: made once, kept, and no page hangs on one.
@Tag("slow")
class FigureRunCacheTest {

  private static final FigureRunInputs MAKING =
      new FigureRunInputs("remote", "calm", Optional.of("Forgetful"), List.of());

  private final AtomicInteger made = new AtomicInteger();

  @Test
  void runIsMadeOnceForEachVersionOfItsStrategy() throws NoRunException {
    try (FigureRunCache runs = new FigureRunCache(this::plain)) {
      CompletedRun first = runs.play(strategy("1"), MAKING);

      assertThat(runs.soon(strategy("1"), MAKING)).hasValue(first);
      assertThat(made).hasValue(1);
      runs.play(strategy("2"), MAKING);
      assertThat(made).hasValue(2);
    }
  }

  @Test
  void anotherSourceWithTheSameVersionHasItsOwnRun() throws NoRunException {
    try (FigureRunCache runs = new FigureRunCache(this::plain)) {
      runs.play(strategy("1"), MAKING);
      runs.play(
          new AuthorDemoStrategy(strategy("1").spec(), new SourceFile("Forgetful.java", "")),
          MAKING);

      assertThat(made).hasValue(2);
    }
  }

  @Test
  void failureIsNotKeptForLongAndNotTriedAgainAtOnce() {
    FigureRunProvider failing =
        (_, _) -> {
          made.incrementAndGet();
          throw NoRunException.ours("no runner");
        };
    try (FigureRunCache runs = new FigureRunCache(failing)) {
      assertThatThrownBy(() -> runs.play(strategy("1"), MAKING))
          .isInstanceOf(NoRunException.class)
          .hasMessage("no runner");
      assertThat(runs.soon(strategy("1"), MAKING)).isEmpty();
      assertThat(made).hasValue(1);
    }
  }

  @Test
  void readerDoesNotWaitForARunThatHangs() {
    CountDownLatch never = new CountDownLatch(1);
    FigureRunProvider hanging =
        (strategy, making) -> {
          try {
            never.await();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
          return plain(strategy, making);
        };
    try (FigureRunCache runs = new FigureRunCache(hanging)) {
      assertThat(runs.soon(strategy("1"), MAKING)).isEmpty();
    }
  }

  private CompletedRun plain(AuthorDemoStrategy strategy, FigureRunInputs making) {
    made.incrementAndGet();
    return making.playPlain();
  }

  private static AuthorDemoStrategy strategy(String version) {
    ExerciseSpec spec =
        new ExerciseSpec(
            "first/Forgetful",
            version,
            "remote",
            "call",
            "Forgetful",
            List.of(),
            1_000,
            ExerciseSpec.Reveal.TRACE);
    return new AuthorDemoStrategy(spec, new SourceFile("Forgetful.java", "class Forgetful {}"));
  }
}
