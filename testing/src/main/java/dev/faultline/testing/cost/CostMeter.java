package dev.faultline.testing.cost;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Locale;

/// Measures one piece of work of a process and its children, from this object's creation.
final class CostMeter {

  private final String name;
  private final ProcessHandle process;
  private final Duration processorTimeBefore;
  private final long startNanos = System.nanoTime();

  CostMeter(String name, ProcessHandle process) {
    this.name = name;
    this.process = process;
    this.processorTimeBefore = ProcessorTime.ofTree(process);
  }

  /// Appends a line with the processor seconds, the elapsed seconds and the name. Several processes
  /// may share the file.
  void appendTo(Path file) {
    String line =
        String.format(
            Locale.ROOT,
            "%8.2f %8.2f  %s%n",
            ProcessorTime.ofTree(process).minus(processorTimeBefore).toMillis() / 1e3,
            (System.nanoTime() - startNanos) / 1e9,
            name);
    try {
      Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("the cost of " + name + " cannot be written to " + file, e);
    }
  }
}
