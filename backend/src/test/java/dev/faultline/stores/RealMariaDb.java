package dev.faultline.stores;

import dev.faultline.redis.RealRedis;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.tidy.Prerequisites;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerFetchException;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.DockerImageName;

/// A real MariaDB server: in a container if Docker is available, or else a local `mariadbd`. It is
/// one of the [Prerequisites].
final class RealMariaDb implements AutoCloseable {

  private static final DockerImageName IMAGE = DockerImageName.parse("mariadb:lts");
  private static final int PORT = 3306;

  /// A test needs nothing to reach the disk.
  private static final String NO_SYNC = "--debug-no-sync";

  private static final String NO_FLUSH = "--innodb-flush-log-at-trx-commit=0";

  private final String address;
  private final Runnable stop;

  private RealMariaDb(String address, Runnable stop) {
    this.address = address;
    this.stop = stop;
  }

  /// @param folder an empty one, for the files of a local server
  static RealMariaDb start(Path folder) throws IOException {
    Optional<RealMariaDb> contained = inContainer();
    return contained.isPresent() ? contained.get() : local(folder);
  }

  /// A connection of the administrator, through MySQL's own driver.
  Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mysql://" + address + "/?user=root&sslMode=DISABLED&connectionTimeZone=UTC");
  }

  @Override
  public void close() {
    stop.run();
  }

  private static Optional<RealMariaDb> inContainer() {
    if (!DockerClientFactory.instance().isDockerAvailable()) {
      return Optional.empty();
    }
    GenericContainer<?> container =
        new GenericContainer<>(IMAGE)
            .withEnv("MARIADB_ALLOW_EMPTY_ROOT_PASSWORD", "yes")
            .withCommand(NO_SYNC, NO_FLUSH)
            .withExposedPorts(PORT)
            .waitingFor(Wait.forLogMessage(".*ready for connections.*\\s", 2));
    try {
      container.start();
      return Optional.of(
          new RealMariaDb(
              container.getHost() + ":" + container.getMappedPort(PORT), container::stop));
    } catch (ContainerLaunchException | ContainerFetchException _) {
      return Optional.empty();
    }
  }

  private static RealMariaDb local(Path folder) throws IOException {
    String path = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
    Optional<Path> program =
        Stream.of(path.split(File.pathSeparator, -1))
            .map(it -> Path.of(it, "mariadbd"))
            .filter(Files::isExecutable)
            .findFirst();
    Prerequisites.require(
        program.isPresent(), "no Docker and no mariadbd; install mariadb-server-core");
    int port = RealRedis.freePort();
    Process server =
        new ProcessBuilder(
                program.orElseThrow().toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + folder,
                "--socket=mariadb.sock",
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--skip-grant-tables",
                "--skip-name-resolve",
                "--character-set-server=utf8mb4",
                "--innodb-log-file-size=8M",
                NO_SYNC,
                NO_FLUSH)
            .redirectErrorStream(true)
            .start();
    StringBuilder log = new StringBuilder();
    for (String line; (line = server.inputReader().readLine()) != null; log.append(line + "\n")) {
      if (line.contains("ready for connections")) {
        // A full pipe would stop the server.
        Thread.ofPlatform().daemon().start(() -> server.inputReader().lines().forEach(_ -> {}));
        return new RealMariaDb(
            "127.0.0.1:" + port,
            () -> {
              server.toHandle().destroyForcibly();
              // With onExit(), a jailed reaper thread could add a jailed thread to the common pool.
              TestServer.await(() -> !server.isAlive());
            });
      }
    }
    throw new IOException("mariadbd did not start:\n" + log);
  }
}
