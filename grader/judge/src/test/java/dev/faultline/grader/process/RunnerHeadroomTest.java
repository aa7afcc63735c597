package dev.faultline.grader.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunnerHeadroomTest {

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "1728, 2500, 2, 20",
    "767, 2500, 2, -1",
    "288, 2500, 2, -10",
    "7800, 24000, 2, 100",
    "3072, 8000, 8, 0"
  })
  void leavesMemoryForBusyRunnersAndOtherPrograms(
      long availableMebibytes, long totalMebibytes, int slots, long runners) {
    assertThat(RunnerHeadroom.byMemory(availableMebibytes << 20, totalMebibytes << 20, slots))
        .isEqualTo(runners);
  }

  @ParameterizedTest
  @CsvSource({
    "0::/, sys/fs/cgroup",
    "0::/pod/app, sys/fs/cgroup/pod",
    "8:pids:/docker/abc, sys/fs/cgroup/pids",
    "8:pids:/docker/abc, sys/fs/cgroup/pids/docker/abc"
  })
  void respectsTheThreadLimitOfAnyEnclosingCgroup(String membership, String folder)
      throws IOException {
    write("proc/self/cgroup", membership);
    write("sys/fs/cgroup/pod/app/pids.max", "max");
    assertThat(RunnerHeadroom.byThreads(root)).isGreaterThan(Integer.MAX_VALUE);

    write(folder + "/pids.max", "4096");
    write(folder + "/pids.current", "3660");

    assertThat(RunnerHeadroom.byThreads(root)).isEqualTo(10);
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text + "\n");
  }
}
