package dev.faultline.grader.process;

import java.time.Duration;

/// The processor-time limits of processes, which are the last resort where step metering does not
/// apply. {@link ProcessWatchdog} enforces them.
///
/// @param start until a process is ready
/// @param compile for one submission
/// @param run for all runs of one submission
public record ProcessTimeouts(Duration start, Duration compile, Duration run) {}
