package dev.faultline.grader;

import dev.faultline.grader.process.ProcessFixtures;
import dev.faultline.grader.process.RecordingJail;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A verdict, and the processor time that compiling and running the submission took.
record TimedVerdict(Verdict verdict, Duration processorTime) {

  /// @param processes the jail of the judge that `grading` uses
  static TimedVerdict of(RecordingJail processes, Supplier<Verdict> grading) {
    Duration before = processes.processorTime();
    CompletableFuture<Verdict> verdict = CompletableFuture.supplyAsync(grading);
    ProcessFixtures.await(() -> {
      Duration _ = processes.processorTime();
      return verdict.isDone();
    });
    return new TimedVerdict(verdict.join(), processes.processorTime().minus(before));
  }
}
