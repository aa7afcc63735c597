package dev.faultline.grader.process;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// The current activity of a process, according to the thread states that the operating system
/// reports.
enum ProcessActivity {
  /// It has a processor or waits for one, or for a disk: it gets on as fast as the machine lets it.
  BUSY,
  /// All of it sleeps.
  IDLE,
  /// A signal or a debugger has stopped it: it will not answer.
  STOPPED,
  /// The system does not tell.
  UNKNOWN;

  private static final String WORKING = "RD";
  private static final String HALTED = "Tt";
  private static final char ENDED = 'X';

  static ProcessActivity of(long pid) {
    Path threads = Path.of("/proc", String.valueOf(pid), "task");
    ProcessActivity found = UNKNOWN;
    try (DirectoryStream<Path> all = Files.newDirectoryStream(threads)) {
      for (Path thread : all) {
        char state = state(thread);
        if (WORKING.indexOf(state) >= 0) {
          return BUSY;
        }
        if (HALTED.indexOf(state) >= 0) {
          found = STOPPED;
        } else if (found == UNKNOWN) {
          found = IDLE;
        }
      }
      return found;
    } catch (IOException | DirectoryIteratorException _) {
      return UNKNOWN;
    }
  }

  private static char state(Path thread) {
    try {
      String stat = Files.readString(thread.resolve("stat"));
      // It stands behind the name, which may hold anything but the last parenthesis.
      return stat.charAt(stat.lastIndexOf(')') + 2);
    } catch (IOException _) {
      return ENDED;
    }
  }
}
