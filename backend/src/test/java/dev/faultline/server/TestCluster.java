package dev.faultline.server;

import dev.faultline.cluster.NodeOptions;
import dev.faultline.redis.RealRedis;
import dev.faultline.storage.PostgresUrl;
import dev.faultline.storage.RealPostgres;
import dev.faultline.submission.grading.GraderGateway;
import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// An empty PostgreSQL database and a Redis server, on which a test starts nodes.
public final class TestCluster implements AutoCloseable {

  private final String databaseUrl = RealPostgres.shared().createDatabase();
  private final RealRedis redis = RealRedis.start();
  private final Deque<TestServer> nodes = new ArrayDeque<>();
  private final Path data;

  /// @param data the folder with the keys
  public TestCluster(Path data) throws IOException {
    this.data = data;
  }

  /// Starts a node in this process. Closing the cluster stops it.
  ///
  /// @param grader empty for the real one
  /// @param settings by the names of their environment variables
  public TestServer start(
      NodeOptions.NodeRole role, Optional<GraderGateway> grader, Map<String, Object> settings) {
    nodes.push(
        TestServer.node(
            data,
            new NodeOptions(role, Optional.of(redis.url()), "127.0.0.1"),
            database(),
            grader,
            settings));
    return nodes.getFirst();
  }

  /// Starts `serve` or `worker` in its own process.
  public ServedProcess process(String command) throws IOException {
    return ServedProcess.node(
        Files.createTempFile(data.getParent(), command, ".log"),
        List.of(ServedProcess.MAIN, command, "--data", data.toString()),
        databaseUrl,
        redis.url(),
        Tree.root(),
        1);
  }

  public PostgresUrl database() {
    return PostgresUrl.parse(databaseUrl).orElseThrow();
  }

  public JdbcClient jdbc() {
    return JdbcClient.create(database().unpooled());
  }

  @Override
  public void close() throws IOException {
    nodes.forEach(TestServer::close);
    redis.close();
  }
}
