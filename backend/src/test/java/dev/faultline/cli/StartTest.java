package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.ServedProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that `serve` reports each startup failure in one line, with its fix.
class StartTest {

  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  @TempDir private Path folder;

  private record Result(OptionalInt code, String out, String err) {}

  @Test
  void portsThatAreInUseAreNamedWithTheirOption() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, LOOPBACK)) {
      String port = String.valueOf(taken.getLocalPort());

      Result site = serve("--port", port);
      Result management = serve("--port", "0", "--management-port", port);

      assertThat(site.code).hasValue(ExitCode.FAILED);
      assertThat(site.err).hasLineCount(1).contains("port " + port + " is in use", "with --port");
      assertThat(management.code).hasValue(ExitCode.FAILED);
      assertThat(management.err).hasLineCount(1).contains(port, "with --management-port");
    }
  }

  @Test
  void defaultManagementPortFallsBackIfInUse() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, LOOPBACK)) {
      int before = taken.getLocalPort() - 1;

      assertThat(PortAvailabilityCheck.management(before, OptionalInt.empty())).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--host 192.0.2.1                 | is not an address of this machine",
        "--port 4711 --management-port 4711 | --management-port 4711 is the site's",
        "--port 0 --data FOLDER/a;b       | in its path, which the database",
        "--port 0 --data FOLDER/a\\b      | in its path, which the database",
        "--port 0 --data FOLDER/file      | is a file",
        "--port 0 --data FOLDER/file/data | cannot be created"
      })
  void invalidValuesAreUsageErrors(String line, String message) throws IOException {
    Files.createFile(folder.resolve("file"));

    Result result = serve(line.replace("FOLDER", folder.toString()).split(" "));

    assertThat(result.err).hasLineCount(1).contains(message);
    assertThat(result.code).hasValue(ExitCode.USAGE);
    assertThat(result.out).isEmpty();
  }

  @Test
  void findsStartupErrorInCauseChain() {
    Throwable inUse = new IllegalStateException(new SQLException("in use", "90020", 90_020));
    Throwable denied = new IllegalStateException(new AccessDeniedException("/data/server.key"));

    assertThat(EnvironmentErrorDescriber.ofStart(inUse, folder).orElseThrow())
        .contains("another server uses the data in '" + folder + "'");
    assertThat(EnvironmentErrorDescriber.ofStart(denied, folder).orElseThrow())
        .contains("/data/server.key");
    assertThat(EnvironmentErrorDescriber.ofStart(new IllegalStateException("ours"), folder))
        .isEmpty();
  }

  @Test
  @Tag("integration")
  void corruptDatabasePrintsOneLine(@TempDir Path home) throws Exception {
    ServedProcess.writeAcceptorLesson(home.resolve("content"));
    Files.writeString(folder.resolve("faultline.mv.db"), "no database");

    Process server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dfaultline.home=" + home,
                "-cp",
                System.getProperty("java.class.path"),
                "dev.faultline.cli.Main",
                "serve",
                "--port",
                "0",
                "--data",
                folder.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(server.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(output).hasLineCount(1).contains("the database in '" + folder + "'");
    assertThat(server.waitFor()).isEqualTo(ExitCode.FAILED);
  }

  private static Result serve(String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    CommandOutput console =
        new CommandOutput(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    List<String> line = new ArrayList<>(List.of("serve", "--content", "../content"));
    line.addAll(List.of(args));
    return new Result(
        Main.run(line, console),
        out.toString(StandardCharsets.UTF_8),
        err.toString(StandardCharsets.UTF_8));
  }
}
