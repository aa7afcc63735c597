package dev.faultline.storage.maintenance;

/// A background task on the database that runs in small steps. It may end after any step, and is
/// begun anew with the next start.
public interface MaintenanceTask {

  /// Does a little.
  ///
  /// @return whether there is more to do at once
  boolean step();
}
