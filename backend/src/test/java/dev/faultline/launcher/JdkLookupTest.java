package dev.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The launcher finds a JDK's real home behind stubs and links. The copy under test wants JDK 99,
/// so no installed JDK fits.
class JdkLookupTest {

  private static final String KEG = "opt/homebrew/opt/openjdk@99";

  private FakeMachine machine;

  @BeforeEach
  void createPackage(@TempDir Path folder) throws IOException {
    machine = new FakeMachine(folder);
    machine.write("lib/a.jar", "");
    machine.editLauncher("jdk_wanted=\\d+", "jdk_wanted=99");
    machine.editLauncher(" /(Library|opt/homebrew|usr/local)/", " \"\\$HOME\"/$1/");
    machine.environment.remove("JAVA_HOME");
    machine.environment.put("FAULTLINE_NO_DOWNLOAD", "1");
    machine.environment.put("PATH", machine.root + "/usr/bin:" + machine.root + "/tools");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Library/Java/JavaVirtualMachines/a.jdk/Contents/Home", "known only to the stub"})
  void stubOfMacOsIsNotTakenForAJdk(String home) throws Exception {
    install(home);
    for (String tool : List.of("java", "javac")) {
      machine.writeExecutable(
          "usr/bin/" + tool,
          """
          #!/bin/sh
          [ "$JAVA_HOME" != "$HOME/usr" ] || { echo 'the stub runs itself forever'; exit 1; }
          exec "$HOME/%s/bin/%s" "$@"
          """
              .formatted(home, tool));
    }

    assertUses(home);
    machine.environment.put("JAVA_HOME", machine.root + "/usr");
    assertUses(home);
  }

  @Test
  void linksOfHomebrewAreFollowed() throws Exception {
    String home = "/libexec/openjdk.jdk/Contents/Home";
    install(KEG + home);
    Path bin = Files.createDirectory(machine.root.resolve(KEG + "/bin"));
    for (String tool : List.of("java", "javac")) {
      Files.createSymbolicLink(bin.resolve(tool), Path.of(".." + home, "bin", tool));
    }

    assertUses(KEG + home);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdk-99.0.1_1", "jdk-99.0.1_1/Contents/Home"})
  void earlierDownloadIsUsedIfTheUpdateIsUnavailable(String folder) throws Exception {
    install(".cache/faultline/tools/" + folder);

    assertUses(".cache/faultline/tools/" + folder);
  }

  private void assertUses(String home) throws Exception {
    FakeMachine.Result result = machine.run("faultline check");

    assertThat(result.out()).as(result.err()).isEqualTo(machine.root.resolve(home) + "\n");
  }

  private void install(String home) throws IOException {
    machine.write(home + "/release", "JAVA_VERSION=\"99.0.1\"\n");
    machine.writeExecutable(home + "/bin/javac", "#!/bin/sh\necho javac 99.0.1\n");
    machine.writeExecutable(
        home + "/bin/java",
        """
        #!/bin/sh
        echo "    java.home = ${0%/bin/java}" >&2
        echo "$JAVA_HOME"
        """);
  }
}
