package dev.faultline.runner.jail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A row of `syscalls.txt`: a system call's numbers, and the expected action of each filter.
record ExpectedSyscall(int onX86, int onArm, String inRunner, String inHelper) {

  static final Map<String, ExpectedSyscall> BY_NAME = read();

  int number(CpuArchitecture architecture) {
    return switch (architecture) {
      case X86_64 -> onX86;
      case ARM64 -> onArm;
    };
  }

  private static Map<String, ExpectedSyscall> read() {
    try (Stream<String> lines = Files.lines(Path.of("src/test/resources/syscalls.txt"))) {
      return lines
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" +", -1))
          .collect(
              Collectors.toMap(
                  row -> row[0],
                  row ->
                      new ExpectedSyscall(
                          Integer.parseInt(row[1]), Integer.parseInt(row[2]), row[3], row[4])));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
