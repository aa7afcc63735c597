package dev.faultline.server.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Payload;
import dev.faultline.custom.run.DeclaredKind;
import dev.faultline.runtime.api.CommandMapping;
import dev.faultline.runtime.node.ClusterLayout;
import dev.faultline.runtime.node.CompiledClasses;
import dev.faultline.runtime.redis.CommandDispatcher;
import dev.faultline.runtime.redis.RedisSession;
import dev.faultline.sim.metering.StrategyLoader;
import dev.faultline.tidy.Tree;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import javax.tools.ToolProvider;

/// The Redis front end with the project's `Commands.java`, on a free port. A map replaces the
/// servers. A write to the key `slow` takes effect, but times out.
final class InMemoryDatabase implements AutoCloseable {
  private static final String SERVERS =
      """
      import api.*;
      import api.Database.*;
      import dev.faultline.api.Payload;
      import java.util.*;
      import java.util.concurrent.*;

      class Servers implements java.util.function.BiFunction<String, Payload, Future<Payload>> {
        final Map<String, Value> data = new HashMap<>();

        public synchronized Future<Payload> apply(String kind, Payload request) {
          Payload result = request instanceof Transaction(var steps)
              ? new Transaction.Values(steps.stream().map(it -> execute(it.op())).toList())
              : execute((Op) request);
          return new CompletableFuture<>() {
            public Payload get(long timeout, TimeUnit unit) throws TimeoutException {
              if (request instanceof Op op && !(op instanceof Get) && op.key().equals("slow")) {
                throw new TimeoutException();
              }
              return result;
            }
          };
        }

        Value execute(Op op) {
          Value before = data.getOrDefault(op.key(), Value.absent());
          data.put(op.key(), op.applyTo(before));
          return before;
        }
      }
      """;

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

  /// Starts an empty database from the result of [#compile].
  InMemoryDatabase(CompiledClasses classes, boolean hasTransactions) throws Exception {
    List<Class<?>> operations =
        classes.all().stream()
            .filter(it -> hasTransactions && it.getName().equals("api.Transaction"))
            .toList();
    @SuppressWarnings("unchecked")
    BiFunction<String, Payload, Future<Payload>> servers =
        classes.create("Servers", BiFunction.class);
    CommandDispatcher commands =
        new CommandDispatcher(
            List.of(new DeclaredKind("client", 1, false, Optional.of("server"), operations)),
            new ClusterLayout(List.of("server")),
            servers);
    classes.create("Commands", CommandMapping.class).define(commands);
    Thread.startVirtualThread(() -> serve(commands));
  }

  static CompiledClasses compile(Path folder) throws Exception {
    Path exercise = Tree.root().resolve("content/lessons/9-project/01-durable-server/database");
    String[] arguments = {
      "-proc:none",
      "-d",
      folder.toString(),
      "-cp",
      location(Payload.class) + File.pathSeparator + location(CommandMapping.class),
      "-sourcepath",
      exercise.toString(),
      exercise.resolve("Commands.java").toString(),
      Files.writeString(folder.resolve("Servers.java"), SERVERS).toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    return CompiledClasses.load(folder, StrategyLoader::new);
  }

  String host() {
    return listener.getInetAddress().getHostAddress();
  }

  int port() {
    return listener.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }

  private void serve(CommandDispatcher commands) {
    try (Socket socket = listener.accept()) {
      Thread.startVirtualThread(() -> serve(commands));
      socket.setTcpNoDelay(true);
      new RedisSession(commands).serve(socket.getInputStream(), socket.getOutputStream());
    } catch (IOException | InterruptedException _) {
      // The client or the listener has closed.
    }
  }

  private static Path location(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }
}
