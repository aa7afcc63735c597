package dev.faultline.sim.scheduler;

import dev.faultline.sim.RunListener;

/// A [RunListener] that also receives the controls of the run, to read its clock or inject faults.
public interface FaultInjectingRunListener extends RunListener {

  /// Called before the first event. A listener that injects no fault does not change the run.
  void begin(FaultControls controls);
}
