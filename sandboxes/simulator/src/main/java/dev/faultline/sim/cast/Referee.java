package dev.faultline.sim.cast;

import dev.faultline.sim.Sentence;
import dev.faultline.sim.kit.AbstractMonitor;

/// The former name of [AbstractMonitor], kept for existing engines.
@Deprecated
public abstract class Referee extends AbstractMonitor {

  protected final void broke(Must property, int node, int event, Sentence message) {
    reportViolation(property, node, event, message);
  }

  protected final void owes(Object key, Must property, int node, Sentence message) {
    expectEventually(key, property, node, message);
  }

  protected final boolean wasOwed(Object key) {
    return wasExpected(key);
  }

  protected final void settles(Object key) {
    markFulfilled(key);
  }
}
