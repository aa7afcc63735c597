package dev.faultline.testing.cost;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs Maven, passes its output on, and records the cost of each step that the output announces.
/// Maven must build one module at a time, or the steps overlap.
public final class BuildStepCosts {

  private static final Pattern STEP = Pattern.compile("\\[INFO] --- (.*) ---");
  private static final String END_OF_STEPS = "[INFO] BUILD ";

  private BuildStepCosts() {}

  /// Takes the file to append to, and then Maven's command line.
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path file = Path.of(arguments[0]);
    List<String> command = List.of(arguments).subList(1, arguments.length);
    Process maven = new ProcessBuilder(command).redirectErrorStream(true).start();
    Runtime.getRuntime().addShutdownHook(new Thread(maven::destroy));
    CostMeter step = new CostMeter("Maven's start", ProcessHandle.current());
    try (BufferedReader output = maven.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        IO.println(line);
        Matcher next = STEP.matcher(line);
        if (next.matches()) {
          step.appendTo(file);
          step = new CostMeter(next.group(1), ProcessHandle.current());
        } else if (line.startsWith(END_OF_STEPS)) {
          step.appendTo(file);
        }
      }
    }
    System.exit(maven.waitFor());
  }
}
