package dev.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A copy of the launcher in an empty project, with its own home folder and `PATH`. The path has
/// the basic shell utilities and whatever a test adds: no Maven, browser or download tool.
final class FakeMachine {

  private static final String UTILITIES =
      "awk bash cat chmod cksum cp dirname find grep gzip head ls mkdir mktemp mv readlink rm sed"
          + " sha256sum shasum sort tail tar tr uname";

  private static final List<String> SCRIPTS =
      List.of("faultline", ".ci/run", ".ci/test.sh", ".ci/prerequisites.sh", ".ci/reports.sh");

  /// The project, which is also the home folder and the working directory.
  final Path root;

  final Map<String, String> environment = new HashMap<>();

  record Result(int exitCode, String out, String err) {}

  FakeMachine(Path folder) throws IOException {
    root = Files.createDirectory(folder.toRealPath().resolve("a project"));
    for (String file : SCRIPTS) {
      writeExecutable(file, Files.readString(Tree.root().resolve(file)));
    }
    editLauncher("/Applications/", "/nowhere/");
    for (String utility : UTILITIES.split(" ", -1)) {
      addRealTool(utility);
    }
    addTool("sleep", "exec /bin/sleep 0.01"); // The launcher polls once a second.
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("PATH", root.resolve("tools").toString());
    environment.put("HOME", root.toString());
    environment.put("TMPDIR", root.toString());
  }

  /// Puts a shell script on the path.
  void addTool(String name, String script) throws IOException {
    writeExecutable("tools/" + name, "#!/bin/sh\n" + script + "\n");
  }

  /// Puts a program of the real machine on the path, and returns whether it exists.
  boolean addRealTool(String name) throws IOException {
    Optional<Path> program =
        Stream.of(System.getenv("PATH").split(":", -1))
            .map(folder -> Path.of(folder, name))
            .filter(Files::isExecutable)
            .findFirst();
    if (program.isPresent()) {
      addTool(name, "exec '" + program.get() + "' \"$@\"");
    }
    return program.isPresent();
  }

  void editLauncher(String regex, String replacement) throws IOException {
    String text = Files.readString(root.resolve("faultline"));
    assertThat(text).containsPattern(regex);
    write("faultline", text.replaceAll(regex, replacement));
  }

  Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.resolve("..").normalize());
    return Files.writeString(file, text);
  }

  void writeExecutable(String name, String text) throws IOException {
    assertThat(write(name, text).toFile().setExecutable(true)).isTrue();
  }

  /// @param commandLine a script below [#root] and its arguments, separated by spaces
  ProcessBuilder command(String commandLine) {
    List<String> words = new ArrayList<>(List.of(commandLine.strip().split(" ", -1)));
    words.set(0, root.resolve(words.getFirst()).toString());
    ProcessBuilder builder = new ProcessBuilder(words).directory(root.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    return builder;
  }

  Result run(String commandLine) throws IOException, InterruptedException {
    Path out = root.resolve("out");
    Path err = root.resolve("err");
    Process process =
        command(commandLine).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    return new Result(exitCode(process), Files.readString(out), Files.readString(err));
  }

  /// Waits for the process to end. The timeout only detects a hang.
  static int exitCode(Process process) throws InterruptedException {
    assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("the launcher ended").isTrue();
    return process.exitValue();
  }
}
