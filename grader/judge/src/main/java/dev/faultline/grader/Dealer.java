package dev.faultline.grader;

import dev.faultline.runner.Report;
import dev.faultline.runner.Turn;
import dev.faultline.sim.Outcome;

/// Says which runner of a job runs which family. Families know nothing of each other, so a verdict
/// is the same however they are dealt, as long as each runner gets its own in ascending order.
interface Dealer {

  /// What `runner`, which has nothing to do, does next.
  Turn next(int runner);

  /// Hears what any of them reports.
  default void hear(Report report) {}

  /// Gives the next family to whoever asks first: how long each takes depends on the strategy.
  /// Hunts behind one that has found something are given to nobody.
  static Dealer inOrder(Portions portions) {
    return new Dealer() {
      private int next;
      private boolean isOver;
      private boolean isShown;

      @Override
      public synchronized Turn next(int runner) {
        return isOver || next == portions.job().families().size()
            ? Turn.OVER
            : new Turn(next++, !isShown);
      }

      @Override
      public synchronized void hear(Report report) {
        isShown |= report instanceof Report.Recorded;
        isOver |=
            report instanceof Report.FamilyEnded ended
                && ended.family() >= portions.families() - 1
                && !(ended.outcome() instanceof Outcome.Passed);
      }
    };
  }
}
