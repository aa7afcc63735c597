package dev.faultline.grader.process;

import dev.faultline.runner.Frame;
import dev.faultline.runner.Report;
import dev.faultline.runner.RunnerMain;
import dev.faultline.runner.Turn;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Runners for jobs that nobody waits for: each is started for one job, and gives way to all other
/// processes. It stands still while a verdict is awaited: to the system a processor that it runs on
/// is busy, and two runners may be left to share the other.
public final class PatientRunners implements AutoCloseable {

  /// Whoever gives way may have to wait long for its first breath.
  private static final int START_FACTOR = 10;

  /// A job stands still for so many of its limits of one submission, in all: well below what its
  /// watchdog lets it be idle for.
  private static final int PAUSED_LIMITS = 3;

  private final Limits limits;
  private final Rehearsals rehearsals;
  private final Command command;
  private final Set<Child> working = new HashSet<>();
  private boolean isClosed;

  /// @param shadows the archive of the metered collections
  /// @param rehearsals which know when to stand still
  public PatientRunners(
      Surroundings surroundings, Path shadows, Limits limits, Rehearsals rehearsals) {
    this.rehearsals = rehearsals;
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
    Runners.Work paused =
        new Runners.Work(work.job(), work.submissions(), work.listener(), new Pauses());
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
              runner -> Runners.exchange(runner, Frame.Type.JOB_GIVING_WAY, paused));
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

  /// Lets one runner go on, as soon as it is in nobody's way.
  private final class Pauses implements Runners.Turns {
    private Duration left = limits.run().multipliedBy(PAUSED_LIMITS);

    @Override
    public Turn next() {
      long before = System.nanoTime();
      boolean _ = rehearsals.mayGoOn(PatientRunners.this::isClosed, left);
      left = left.minusNanos(System.nanoTime() - before);
      return Turn.GO_ON;
    }
  }
}
