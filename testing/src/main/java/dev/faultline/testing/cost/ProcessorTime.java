package dev.faultline.testing.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/// The processor time of a process with all that it started. It comes from Linux's `/proc`, because
/// [ProcessHandle.Info] omits the children that have ended.
final class ProcessorTime {

  /// `USER_HZ` is 100 on all architectures that we support.
  private static final Duration TICK = Duration.ofMillis(10);

  /// The fields between the command's name and `utime`, `stime`, `cutime` and `cstime`: proc(5).
  private static final int FIELDS_BEFORE_TIMES = 11;

  private static final int TIME_FIELDS = 4;

  private ProcessorTime() {}

  static Duration ofTree(ProcessHandle root) {
    return TICK.multipliedBy(
        Stream.concat(Stream.of(root), root.descendants()).mapToLong(ProcessorTime::ticks).sum());
  }

  private static long ticks(ProcessHandle process) {
    try {
      String status = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      return Stream.of(status.substring(status.lastIndexOf(')') + 2).split(" ", -1))
          .skip(FIELDS_BEFORE_TIMES)
          .limit(TIME_FIELDS)
          .mapToLong(Long::parseLong)
          .sum();
    } catch (IOException _) {
      return 0; // It has just ended, and now counts as part of its parent.
    }
  }
}
