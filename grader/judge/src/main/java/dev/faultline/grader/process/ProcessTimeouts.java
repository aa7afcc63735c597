package dev.faultline.grader.process;

import java.time.Duration;

/// The processor-time limits of processes, which are the last resort where step metering does not
/// apply. {@link ProcessWatchdog} enforces them.
///
/// @param start until a process is ready
/// @param compile for one submission
/// @param run between two reports of a runner
public record ProcessTimeouts(Duration start, Duration compile, Duration run) {
  /// A custom exercise gets this multiple of `run`: its spec is metered code too, and a lab has
  /// long runs.
  public static final int CUSTOM_FACTOR = 3;
}
