package dev.faultline.grader.process;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;

/// The memory of this machine, or of the container that this process runs in.
final class SystemMemory {

  private static final int KIBIBYTE = 1024;

  private SystemMemory() {}

  /// In a container, its limit.
  static long totalBytes() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
  }

  /// How much there is for new processes, in bytes.
  static long availableBytes() {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return availableBytes(Path.of("/"), system.getTotalMemorySize(), system.getFreeMemorySize());
  }

  /// Free memory plus the page cache that the kernel would give up.
  ///
  /// @param root contains `proc` and `sys`
  /// @param totalBytes as the JDK reports it: in a container, its limit
  /// @param freeBytes as the JDK reports it, which counts page cache as used
  static long availableBytes(Path root, long totalBytes, long freeBytes) {
    List<String> machine = ControlGroups.lines(root.resolve("proc/meminfo"));
    long onMachine = value(machine, "MemAvailable:") * KIBIBYTE;
    boolean isContained = totalBytes < value(machine, "MemTotal:") * KIBIBYTE;
    return isContained
        ? Math.min(onMachine, Math.min(totalBytes, freeBytes + reclaimableBytes(root)))
        : Math.max(onMachine, freeBytes);
  }

  /// The page cache of this process's cgroup, without files that running programs have mapped.
  /// These counters exclude tmpfs, which cannot be reclaimed without swap.
  private static long reclaimableBytes(Path root) {
    List<String> statistics =
        ControlGroups.of(root, "memory").stream()
            .map(group -> ControlGroups.lines(group.resolve("memory.stat")))
            .filter(lines -> !lines.isEmpty())
            .findFirst()
            .orElse(List.of());
    boolean isVersion1 = statistics.stream().anyMatch(line -> line.startsWith("total_"));
    return isVersion1
        ? unmapped(statistics, "total_inactive_file", "total_active_file", "total_mapped_file")
        : unmapped(statistics, "inactive_file", "active_file", "file_mapped");
  }

  private static long unmapped(List<String> lines, String inactive, String active, String mapped) {
    return Math.max(0, value(lines, inactive) + value(lines, active) - value(lines, mapped));
  }

  /// The number after `name`; zero if no line starts with it.
  private static long value(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElse(0L);
  }
}
