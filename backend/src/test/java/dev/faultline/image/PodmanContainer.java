package dev.faultline.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/// The image of `docker/Dockerfile`, run by Podman with the command and options of `compose.yaml`.
/// It has no network, so requests are sent from inside it.
public final class PodmanContainer implements AutoCloseable {

  /// Only detects a hang.
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  /// Of the image, the container and the volume.
  private final String name = "faultline-test-" + UUID.randomUUID();

  private final Path docker = Tree.root().resolve("docker");
  private final Path folder;
  private final Compose compose;

  /// @param folder for temporary files
  public PodmanContainer(Path folder) throws IOException {
    this.folder = folder;
    this.compose = Compose.parse(Files.readString(docker.resolve("compose.yaml")));
  }

  /// Builds the image on `baseImage`, with the given jars instead of a Maven build.
  public void build(String baseImage, Path jars) throws IOException {
    String text =
        Files.readString(docker.resolve("Dockerfile"))
            .replaceAll("(?m)^FROM \\S+", "FROM " + baseImage)
            .replaceFirst("RUN apt-get (.*\\\\\n)*.*", "ENV FAULTLINE_LIB=/jars");
    podman(
        "build",
        "--format=docker",
        "--pull=never",
        "--network=none",
        "--layers=false",
        "--tag=" + name,
        "--volume=" + jars + ":/jars:ro",
        "--file=" + Files.writeString(folder.resolve("Dockerfile"), text),
        "--ignorefile=" + docker.resolve("Dockerfile.dockerignore"),
        Tree.root().toString());
  }

  /// Starts the server, and waits until the image's health check passes.
  public void start() throws IOException {
    run(List.of("--detach", "--name=" + name), compose.command("app"), new byte[0]);
    Awaitility.await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          assertThat(podman("inspect", "--format={{.State.Status}}", name))
              .as(podman("logs", name) + errors())
              .isEqualTo("running");
          return exitCode(List.of("healthcheck", "run", name), new byte[0]) == 0;
        });
  }

  /// Stops the server, and deletes its container and its data.
  public void remove() throws IOException {
    podman("rm", "--force", "--ignore", name);
    podman("volume", "rm", "--force", name);
  }

  /// Runs a Faultline command in another container on the same volume, and returns its output.
  public String faultline(String... arguments) throws IOException {
    return text(run(List.of("--rm"), List.of(arguments), new byte[0]));
  }

  /// Runs a script in another container on the same volume, and returns its output.
  public byte[] shell(String script, byte[] input) throws IOException {
    return run(List.of("--rm", "--interactive", "--entrypoint=sh"), List.of("-c", script), input);
  }

  /// Runs a script in the server's container, and returns its output.
  public String exec(String script) throws IOException {
    return podman("exec", name, "sh", "-c", script);
  }

  /// Sends a request, and returns the response with its headers.
  ///
  /// @param methodAndPath such as `GET /`
  public String request(int port, String methodAndPath, String cookies, String json)
      throws IOException {
    UUID token = UUID.randomUUID();
    String head =
        """
        %s HTTP/1.0
        Host: 127.0.0.1
        Cookie: XSRF-TOKEN=%s; %s
        X-XSRF-TOKEN: %s
        Content-Type: application/json
        Content-Length: %d

        """
            .formatted(methodAndPath, token, cookies, token, json.getBytes(UTF_8).length);
    String script = "exec 3<>/dev/tcp/127.0.0.1/" + port + " && cat >&3 && cat <&3";
    byte[] request = (head.replace("\n", "\r\n") + json).getBytes(UTF_8);
    return text(output(List.of("exec", "--interactive", name, "bash", "-c", script), request));
  }

  @Override
  public void close() throws IOException {
    remove();
    podman("rmi", "--ignore", name);
  }

  private byte[] run(List<String> options, List<String> command, byte[] input) throws IOException {
    // Podman would add writable folders that Docker does not have.
    List<String> run = List.of("run", "--read-only-tmpfs=false", "--pull=never", "--network=none");
    List<String> image = List.of("--volume=" + name + ":/data", name);
    return output(
        Stream.of(run, compose.runOptions("app"), options, image, command)
            .flatMap(List::stream)
            .toList(),
        input);
  }

  private String podman(String... arguments) throws IOException {
    return text(output(List.of(arguments), new byte[0]));
  }

  private byte[] output(List<String> arguments, byte[] input) throws IOException {
    assertThat(exitCode(arguments, input)).as("podman %s: %s", arguments, errors()).isZero();
    return Files.readAllBytes(folder.resolve("out"));
  }

  private int exitCode(List<String> arguments, byte[] input) throws IOException {
    Process process =
        new ProcessBuilder(Stream.concat(Stream.of("podman"), arguments.stream()).toList())
            .redirectInput(Files.write(folder.resolve("in"), input).toFile())
            .redirectOutput(folder.resolve("out").toFile())
            .redirectError(folder.resolve("err").toFile())
            .start();
    try {
      return process.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join().exitValue();
    } finally {
      process.destroy();
    }
  }

  private String errors() throws IOException {
    return text(Files.readAllBytes(folder.resolve("err")));
  }

  private static String text(byte[] output) {
    return new String(output, UTF_8).strip();
  }
}
