package dev.faultline.sim.disk;

import dev.faultline.api.Disk;
import dev.faultline.sim.Check;
import dev.faultline.sim.TraceEvent;

/// Makes a disk read a trace event, after which a user can cut the power. Otherwise reads are not
/// events, and never among the I/O steps that a plan counts.
public final class DiskReadEvents {

  /// Begins the content of such an event, which is of the kind {@link TraceEvent.Kind#EXECUTE}.
  public static final String PREFIX = TraceEvent.READ_PREFIX;

  private DiskReadEvents() {}

  /// Records a read of `target`.
  ///
  /// @param disk a simulated node's disk
  public static void show(Disk disk, String target) {
    if (!(disk instanceof SimulatedDisk model)) {
      throw Check.failed("only the disk of a simulation can show its reads");
    }
    model.showRead(PREFIX + target);
  }
}
