package dev.faultline.grader.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.runner.jail.DescriptorLimit;
import dev.faultline.runner.jail.JailPathGrant;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A jailed process starts by closing every descriptor below the soft limit that it inherits.
@EnabledOnOs(
    value = OS.LINUX,
    architectures = {"amd64", "aarch64"},
    disabledReason = "the jail needs Linux on x86-64 or arm64")
class ChildDescriptorsTest {
  private static final int HEADROOM = 4096;

  @Test
  void limitOfAChildFollowsTheDescriptorsInUse() throws IOException {
    Process child = start();
    try {
      assertThat(softLimit(child.pid()))
          .isLessThanOrEqualTo(number("self/status", "FDSize:") + HEADROOM);
    } finally {
      child.getOutputStream().close();
    }
  }

  @Test
  void limitOfTheParentIsRestoredAfterOverlappingStarts() throws IOException {
    long hardLimit = number("self/limits", "Max open files\\s+\\d+");

    try (var _ = DescriptorLimit.lower()) {
      start().getOutputStream().close();
      assertThat(DescriptorLimit.usual(() -> 0)).isEqualTo(hardLimit);
    }

    // The shared judge may be starting a process.
    ProcessFixtures.await(() -> softLimit("self") == hardLimit);
  }

  @Test
  void childInheritsNoHighDescriptor(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("open"));
    long count = Math.min(HEADROOM - 1, softLimit("self") / 2);
    List<FileInputStream> open = new ArrayList<>();
    try {
      while (open.size() < count) {
        open.add(new FileInputStream(file.toFile()));
      }
      Process child = start();
      String[] inherited = Path.of("/proc/" + child.pid(), "fd").toFile().list();
      child.getOutputStream().close();

      assertThat(inherited).containsExactlyInAnyOrder("0", "1", "2");
    } finally {
      for (FileInputStream each : open) {
        each.close();
      }
    }
  }

  /// A shell that has finished loading, and ends with its input.
  private static Process start() throws IOException {
    List<JailPathGrant> grants = new ArrayList<>(JvmFileAccessGrants.ofVirtualMachine());
    for (String path : List.of("/bin/sh", "/lib", "/lib64")) {
      grants.add(new JailPathGrant(Path.of(path), JailPathGrant.Access.EXECUTE));
    }
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "echo; read line");
    Process child = ProcessJail.system().start(builder, new ProcessJail.Policy("sh", grants, 0));
    assertThat(child.getInputStream().read()).isEqualTo('\n');
    return child;
  }

  private static long softLimit(Object process) {
    return number(process + "/limits", "Max open files");
  }

  private static long number(String file, String label) {
    try {
      Matcher line =
          Pattern.compile(label + "\\s+(\\d+)").matcher(Files.readString(Path.of("/proc", file)));
      assertThat(line.find()).as(label).isTrue();
      return Long.parseLong(line.group(1));
    } catch (IOException e) {
      throw new AssertionError(file + " cannot be read", e);
    }
  }
}
