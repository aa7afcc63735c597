package dev.faultline.sim.disk;

import dev.faultline.api.Disk;
import dev.faultline.sim.Check;

/// Makes a disk lose data that it synced long ago. No plan has this fault, so no strategy is graded
/// by it.
public final class BitRot {

  private BitRot() {}

  /// Nothing can be read under `key` until something is written there again.
  ///
  /// @param disk of a node of a simulation
  public static void corrupt(Disk disk, String key) {
    if (!(disk instanceof SimulatedDisk model)) {
      throw Check.failed("only the disk of a simulation can rot");
    }
    model.corrupt(key);
  }
}
