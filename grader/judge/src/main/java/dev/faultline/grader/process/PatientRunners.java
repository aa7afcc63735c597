package dev.faultline.grader.process;

import dev.faultline.runner.Report;
import dev.faultline.runner.RunnerMain;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Runners for jobs that nobody waits for: each is started for one job, and gives way to all other
/// processes.
public final class PatientRunners implements AutoCloseable {

  /// Whoever gives way may have to wait long for its first breath.
  private static final int START_FACTOR = 10;

  private final Limits limits;
  private final Command command;
  private final Set<Child> working = new HashSet<>();
  private boolean isClosed;

  /// @param shadows the archive of the metered collections
  public PatientRunners(Surroundings surroundings, Path shadows, Limits limits) {
    this.limits = limits;
    this.command =
        new Command(
            "runner",
            surroundings.givingWay(),
            RunnerOptions.ALL,
            ClassPath.ofRunner(shadows),
            RunnerMain.class);
  }

  /// Runs one job.
  ///
  /// @throws ChildFailure when the runner was too slow, died, or broke its protocol
  public void run(Runners.Work work) throws ChildFailure {
    Child child = command.start();
    hold(child);
    try {
      child.within(
          limits.start().multipliedBy(START_FACTOR),
          runner -> {
            runner.send(Rehearsals.NONE);
            command.becomeReady(runner);
            return Duration.ZERO;
          });
      Report _ =
          child.within(
              limits.run().multipliedBy(work.submissions()),
              runner -> Runners.exchange(runner, work));
    } finally {
      end(child);
    }
  }

  /// Whether they were ended on purpose: what fails then is no trouble.
  public synchronized boolean isClosed() {
    return isClosed;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    working.forEach(Child::close);
  }

  private synchronized void hold(Child child) {
    working.add(child);
    if (isClosed) {
      child.close();
    }
  }

  private synchronized void end(Child child) {
    working.remove(child);
    child.close();
  }
}
