package dev.faultline.grader;

import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.grader.process.LowPriorityRunners;
import dev.faultline.grader.process.ProcessEnvironment;
import dev.faultline.grader.process.ProcessTimeouts;
import dev.faultline.grader.process.RunnerPool;
import dev.faultline.grader.process.RunnerProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// A judge's runners. The plain ones start with it. Those of an engine that needs libraries start
/// when it is first used, so a server pays for them only then.
final class Runners implements AutoCloseable {

  private final ProcessEnvironment environment;
  private final Path meteredJdk;
  private final JudgeOptions options;
  private final ProcessTimeouts limits;
  private final Kind plain;
  private final Map<String, Kind> byEngine = new ConcurrentHashMap<>();
  private boolean isUrgent;
  private boolean isClosed;

  /// The runners of one [RunnerProgram].
  record Kind(RunnerPool pool, LowPriorityRunners lowPriority, SubmissionRunStage stage) {
    void close() {
      pool.close();
      lowPriority.close();
    }
  }

  Runners(
      ProcessEnvironment environment,
      Path meteredJdk,
      JudgeOptions options,
      ProcessTimeouts limits) {
    this.environment = environment;
    this.meteredJdk = meteredJdk;
    this.options = options;
    this.limits = limits;
    this.plain = start(RunnerProgram.plain(meteredJdk));
  }

  Kind plain() {
    return plain;
  }

  /// The runners for `exercise`.
  Kind of(ExerciseSpec exercise) {
    return of(exercise.engine());
  }

  /// The runners for the engine of this name.
  Kind of(String engine) {
    return RunnerProgram.isPlain(engine) ? plain : startedFor(SpringSubmission.ENGINE);
  }

  private synchronized Kind startedFor(String engine) {
    // Once closed, any pool refuses every job.
    return isClosed
        ? plain
        : byEngine.computeIfAbsent(engine, _ -> start(RunnerProgram.of(engine, meteredJdk)));
  }

  private Kind start(RunnerProgram program) {
    RunnerPool pool =
        new RunnerPool(
            environment, program, options.prestartedRunners(), options.maxIdleRunners(), limits);
    LowPriorityRunners lowPriority =
        new LowPriorityRunners(environment, program, limits, pool.warmups());
    lowPriority.setUrgent(isUrgent);
    return new Kind(
        pool,
        lowPriority,
        new SubmissionRunStage(new GradingJobExecutor(pool), options.runLimit()));
  }

  /// The pools that have been started.
  List<RunnerPool> pools() {
    return all().map(Kind::pool).toList();
  }

  synchronized void setUrgent(boolean isUrgent) {
    this.isUrgent = isUrgent;
    all().forEach(kind -> kind.lowPriority().setUrgent(isUrgent));
  }

  private Stream<Kind> all() {
    return Stream.concat(Stream.of(plain), byEngine.values().stream());
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    all().forEach(Kind::close);
  }
}
