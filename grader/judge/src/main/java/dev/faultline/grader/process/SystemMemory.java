package dev.faultline.grader.process;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The memory of this machine, or of the container that this process runs in.
final class SystemMemory {

  private static final int KIBIBYTE = 1024;

  private SystemMemory() {}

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
    List<String> machine = lines(root.resolve("proc/meminfo"));
    long onMachine = value(machine, "MemAvailable:") * KIBIBYTE;
    boolean isContained = totalBytes < value(machine, "MemTotal:") * KIBIBYTE;
    return isContained
        ? Math.min(onMachine, Math.min(totalBytes, freeBytes + reclaimableBytes(root)))
        : Math.max(onMachine, freeBytes);
  }

  /// The page cache of this process's cgroup, without files that running programs have mapped.
  /// These counters exclude tmpfs, which cannot be reclaimed without swap.
  private static long reclaimableBytes(Path root) {
    List<String> v1 = statistics(root, "sys/fs/cgroup/memory", "\\d+:(.*,)?memory(,.*)?:/.*");
    if (!v1.isEmpty()) {
      return unmapped(v1, "total_inactive_file", "total_active_file", "total_mapped_file");
    }
    List<String> v2 = statistics(root, "sys/fs/cgroup", "0::/.*");
    return unmapped(v2, "inactive_file", "active_file", "file_mapped");
  }

  private static long unmapped(List<String> lines, String inactive, String active, String mapped) {
    return Math.max(0, value(lines, inactive) + value(lines, active) - value(lines, mapped));
  }

  /// The lines of the cgroup's `memory.stat`. A container often has its own cgroup mounted as the
  /// root of the hierarchy, whatever path `/proc/self/cgroup` gives.
  private static List<String> statistics(Path root, String mount, String membership) {
    Stream<String> own =
        lines(root.resolve("proc/self/cgroup")).stream()
            .filter(line -> line.matches(membership))
            .map(line -> line.substring(line.indexOf(":/") + 2));
    return Stream.concat(own, Stream.of(""))
        .map(group -> lines(root.resolve(mount).resolve(group).resolve("memory.stat")))
        .filter(lines -> !lines.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /// The number after `name`; zero if no line starts with it.
  private static long value(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElse(0L);
  }

  /// Empty where the system has no such file.
  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException _) {
      return List.of();
    }
  }
}
