package dev.faultline.grader.process;

import dev.faultline.runner.IpcFrame;
import dev.faultline.runner.NextRunnerInstruction;
import dev.faultline.runner.RunnerMain;
import dev.faultline.runner.RunnerReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Low-priority runners for background jobs, each started for one job. It stands still while a
/// verdict is awaited: to the system a processor that it runs on is busy, and two runners may be
/// left to share the other.
public final class LowPriorityRunners implements AutoCloseable {

  /// Whoever gives way may have to wait long for its first breath.
  private static final int START_FACTOR = 10;

  /// A job stands still for so many of its limits of one submission, in all: well below what its
  /// watchdog lets it be idle for.
  private static final int PAUSED_LIMITS = 3;

  /// `-Dfaultline.lowPriority=false` gives these runners the normal scheduling priority. Without it
  /// they starve while other programs keep every core busy, as happens during a test run.
  private static final boolean HAS_LOW_PRIORITY =
      Boolean.parseBoolean(System.getProperty("faultline.lowPriority", "true"));

  private final ProcessTimeouts limits;
  private final RunnerWarmups rehearsals;
  private final JvmCommand command;
  private final Set<ChildProcess> working = new HashSet<>();
  private boolean isClosed;
  private volatile boolean isUrgent;

  /// @param shadows the archive of the metered collections
  /// @param rehearsals which know when to stand still
  public LowPriorityRunners(
      ProcessEnvironment surroundings,
      Path shadows,
      ProcessTimeouts limits,
      RunnerWarmups rehearsals) {
    this.rehearsals = rehearsals;
    this.limits = limits;
    this.command =
        new JvmCommand(
            "runner",
            HAS_LOW_PRIORITY ? surroundings.givingWay() : surroundings,
            RunnerJvmOptions.ALL,
            ChildProcessClassPath.ofRunner(shadows),
            RunnerMain.class);
  }

  /// Runs one job.
  ///
  /// @throws ChildProcessException when the runner was too slow, died, or broke its protocol
  public void run(RunnerPool.Work work) throws ChildProcessException {
    RunnerPool.Work paused =
        new RunnerPool.Work(work.job(), work.submissions(), work.listener(), new Pauses());
    ChildProcess child = command.start();
    hold(child);
    try {
      child.within(
          limits.start().multipliedBy(START_FACTOR),
          runner -> {
            runner.send(RunnerWarmups.NONE);
            command.becomeReady(runner);
            return Duration.ZERO;
          });
      RunnerReport _ =
          child.within(
              limits.run().multipliedBy(work.submissions()),
              runner -> RunnerPool.exchange(runner, IpcFrame.Type.JOB_GIVING_WAY, paused));
    } finally {
      end(child);
    }
  }

  /// Sets whether jobs continue while a verdict is awaited.
  public void setUrgent(boolean isUrgent) {
    this.isUrgent = isUrgent;
  }

  /// Whether they were ended on purpose: what fails then is no trouble.
  public synchronized boolean isClosed() {
    return isClosed;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    working.forEach(ChildProcess::close);
  }

  private synchronized void hold(ChildProcess child) {
    working.add(child);
    if (isClosed) {
      child.close();
    }
  }

  private synchronized void end(ChildProcess child) {
    working.remove(child);
    child.close();
  }

  /// Lets one runner go on, as soon as it is in nobody's way.
  private final class Pauses implements RunnerPool.Turns {
    private Duration left = limits.run().multipliedBy(PAUSED_LIMITS);

    @Override
    public NextRunnerInstruction next() {
      long before = rehearsals.nanoTime();
      boolean _ = rehearsals.mayGoOn(() -> isUrgent || isClosed(), left);
      left = left.minusNanos(rehearsals.nanoTime() - before);
      return NextRunnerInstruction.GO_ON;
    }
  }
}
