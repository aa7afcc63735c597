package dev.faultline.grader.process;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.faultline.runner.jail.DescriptorLimit;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.OptionalLong;

/// Computes how many more idle runners fit, by the scarcest of memory, threads and file
/// descriptors. The result is negative if that many must be stopped to restore a reserve.
final class RunnerHeadroom {

  /// The private memory of a typical idle runner.
  static final long IDLE_RUNNER_BYTES = 48L << 20;

  /// At least one part in this many of all memory stays available.
  private static final int MEMORY_RESERVE_DIVISOR = 8;

  /// These include the server's threads and pipes for the runner.
  private static final int THREADS_PER_RUNNER = 18;

  private static final int DESCRIPTORS_PER_RUNNER = 3;

  /// The threads that stay available for busy processes and for the server.
  private static final int THREAD_RESERVE = 256;

  private RunnerHeadroom() {}

  /// @param slots how many runners may be busy concurrently
  static long measure(int slots) {
    long byMemory = byMemory(SystemMemory.availableBytes(), SystemMemory.totalBytes(), slots);
    return Math.min(byMemory, Math.min(byThreads(Path.of("/")), byDescriptors()));
  }

  /// The reserve lets every busy runner fill its heap.
  static long byMemory(long availableBytes, long totalBytes, int slots) {
    long reserve =
        Math.max(ProcessPoolSizer.BYTES_PER_PROCESS * slots, totalBytes / MEMORY_RESERVE_DIVISOR);
    return Math.floorDiv(availableBytes - reserve, IDLE_RUNNER_BYTES);
  }

  /// Docker's `pids_limit` and systemd's `TasksMax` count threads, in this cgroup or one above it.
  ///
  /// @param root contains `proc` and `sys`
  static long byThreads(Path root) {
    long free = Long.MAX_VALUE;
    for (Path group : ControlGroups.of(root, "pids")) {
      OptionalLong max = ControlGroups.number(group.resolve("pids.max"));
      if (max.isPresent()) {
        free =
            Math.min(
                free,
                max.getAsLong() - ControlGroups.number(group.resolve("pids.current")).orElse(0));
      }
    }
    return Math.floorDiv(free - THREAD_RESERVE, THREADS_PER_RUNNER);
  }

  /// Half of the descriptors stay available for connections.
  private static long byDescriptors() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? Math.floorDiv(
            DescriptorLimit.usual(unix::getMaxFileDescriptorCount) / 2
                - unix.getOpenFileDescriptorCount(),
            DESCRIPTORS_PER_RUNNER)
        : Long.MAX_VALUE;
  }
}
