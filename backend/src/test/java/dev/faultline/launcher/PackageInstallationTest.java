package dev.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When `./faultline test` installs system packages. It runs as a pretended root on a machine
/// without Chromium, where `apt-get` and `mvn` are scripts of this test.
class PackageInstallationTest {

  private static final String TOOLS =
      "awk bash cat chmod dirname find grep head ls mkdir mktemp rm sed sha256sum sort tr";

  @TempDir private Path folder;

  @BeforeEach
  void makeMachine() throws IOException {
    Files.createDirectories(folder.resolve("project/.ci"));
    for (String file : List.of("faultline", ".ci/run")) {
      Files.copy(
          Tree.root().resolve(file),
          folder.resolve("project").resolve(file),
          StandardCopyOption.COPY_ATTRIBUTES);
    }
    Files.createDirectory(folder.resolve("tools"));
    for (String name : TOOLS.split(" ", -1)) {
      tool(
          name,
          "PATH=/usr/bin:/bin; real=$(command -v " + name + "); PATH=${0%/*}; exec $real \"$@\"");
    }
    tool("sleep", ":");
    tool("id", "echo 0");
    tool("mvn", "mkdir -p \"$HOME/project/backend/target/faultline\"; echo 'Apache Maven 3.9.9'");
    tool("apt-get", "echo \"$@\" >>\"$HOME/installed\"");
  }

  @Test
  void nothingIsInstalledUnaskedAndTheWayToTheBrowserTestsIsNamed() throws Exception {
    String output = run(Map.of(), "faultline", "test");

    assertThat(folder.resolve("installed")).doesNotExist();
    assertThat(output).contains("Not run: the browser tests", "--install-packages");
  }

  @Test
  void flagInstallsChromium() throws Exception {
    run(Map.of(), "faultline", "test", "--install-packages");

    assertThat(folder.resolve("installed")).content().contains("install", "chromium");
  }

  @Test
  void ciVariableInstallsChromiumUnlessItIsFalse() throws Exception {
    run(Map.of("CI", "false"), "faultline", "test");
    assertThat(folder.resolve("installed")).doesNotExist();

    run(Map.of("CI", "true"), "faultline", "test");
    assertThat(folder.resolve("installed")).content().contains("chromium");
  }

  @Test
  void ciScriptInstallsChromiumWithoutTheVariable() throws Exception {
    run(Map.of(), ".ci/run");

    assertThat(folder.resolve("installed")).content().contains("chromium");
  }

  private void tool(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve("tools/" + name), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String run(Map<String, String> variables, String script, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(folder.resolve("project/" + script).toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(variables);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("PATH", folder.resolve("tools").toString());
    builder.environment().put("HOME", folder.toString());
    builder.environment().put("TMPDIR", folder.toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }
}
