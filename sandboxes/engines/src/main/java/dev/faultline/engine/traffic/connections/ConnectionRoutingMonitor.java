package dev.faultline.engine.traffic.connections;

import dev.faultline.engine.traffic.api.ClientConnection;
import dev.faultline.engine.traffic.api.ConnectionBalancer;
import dev.faultline.engine.traffic.api.WeightedServer;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowViolation;
import dev.faultline.sim.kit.PropertyDefinition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Asks the balancer to route packets, and checks its choices.
///
/// After each change every connection sends a packet, so moves and shares are counted and not
/// sampled.
final class ConnectionRoutingMonitor {

  /// The server id that means none.
  static final int NO_SERVER = 0;

  private static final int SPARE_MOVES = 250;
  private static final int SPARE_CONNECTIONS = 40;
  private static final int SPARE_PERCENT = 30;

  private final Flow flow;

  /// For each connection, a reusable call of the balancer's `pick`.
  private final List<Supplier<Integer>> pickers = new ArrayList<>();

  /// By connection, the id of the server that its last packet went to.
  private final int[] routes = new int[ConnectionBalancerServerPool.CONNECTIONS];

  /// By id; 0 for those that are not in the list.
  private final int[] weights = new int[ConnectionBalancerServerPool.MAX_SERVERS + 1];

  private List<WeightedServer> listed = List.of();
  private ConnectionBalancer balancer;
  private @Nullable FlowViolation failure;

  ConnectionRoutingMonitor(Flow flow, ConnectionBalancer balancer) {
    this.flow = flow;
    this.balancer = balancer;
    ConnectionBalancerServerPool pool = new ConnectionBalancerServerPool(flow.script());
    for (ClientConnection connection : pool.connections(flow.random("connections", 0))) {
      pickers.add(() -> this.balancer.pick(connection));
    }
    for (int server = 0; server < pool.servers(); server++) {
      weights[server + 1] = pool.weight(server, 0);
    }
    publishServers();
    Arrays.setAll(routes, this::pick);
    checkShares();
  }

  /// Where the last packet of `connection` went.
  int last(int connection) {
    return routes[connection];
  }

  /// Routes its next packet, while the server list is unchanged.
  int next(int connection) {
    return checkSameServer(connection, "broken.same-server");
  }

  /// Server `id` has this weight from now on, or with 0 is off the list.
  void setWeight(int id, int weight) {
    if (weights[id] == weight) {
      return;
    }
    int[] before = routes.clone();
    int oldCount = count(id);
    weights[id] = weight;
    publishServers();
    Arrays.setAll(routes, this::pick);
    long moved = IntStream.range(0, routes.length).filter(it -> routes[it] != before[it]).count();
    int needed = Math.abs(count(id) - oldCount);
    if (moved > needed + SPARE_MOVES) {
      report(
          ConnectionBalancerProperty.FEW_MOVES,
          Sentence.of(
              "broken.few-moves", now(), id, oldCount, count(id), moved, needed, SPARE_MOVES));
    }
    checkShares();
  }

  /// A new balancer without state takes over, and sees the connections in another order.
  void failOver(ConnectionBalancer successor) {
    balancer = successor;
    publishServers();
    for (int connection = routes.length - 1; connection >= 0; connection--) {
      checkSameServer(connection, "broken.same-server.takeover");
    }
  }

  /// The first violation, without the affected requests, which arrive later.
  Optional<FlowViolation> failure() {
    return Optional.ofNullable(failure);
  }

  private void publishServers() {
    listed =
        IntStream.range(0, weights.length)
            .filter(id -> weights[id] > 0)
            .mapToObj(id -> new WeightedServer(id, weights[id]))
            .toList();
    if (!listed.isEmpty()) {
      flow.runCallback("onServers", () -> balancer.onServers(listed));
    }
  }

  /// @param key the message key for a connection that moves
  private int checkSameServer(int connection, String key) {
    int id = pick(connection);
    if (id != routes[connection] && failure == null) {
      report(
          ConnectionBalancerProperty.SAME_SERVER, Sentence.of(key, now(), routes[connection], id));
    }
    routes[connection] = id;
    return id;
  }

  private int pick(int connection) {
    if (listed.isEmpty()) {
      return NO_SERVER;
    }
    int id = flow.ask("pick", pickers.get(connection));
    if (id >= 0 && id < weights.length && weights[id] > 0) {
      return id;
    }
    if (failure == null) {
      List<Integer> ids = listed.stream().map(WeightedServer::id).toList();
      report(
          ConnectionBalancerProperty.HEALTHY_SERVER,
          Sentence.of("broken.listed-server", now(), id, ids));
    }
    return NO_SERVER;
  }

  private void checkShares() {
    int totalWeight = Arrays.stream(weights).sum();
    for (WeightedServer server : listed) {
      int share = ConnectionBalancerServerPool.CONNECTIONS * server.weight() / totalWeight;
      int tolerance = share * SPARE_PERCENT / 100 + SPARE_CONNECTIONS;
      int actual = count(server.id());
      if (Math.abs(actual - share) > tolerance) {
        report(
            ConnectionBalancerProperty.WEIGHTED_SHARE,
            Sentence.of(
                "broken.weighted-share",
                now(),
                server.id(),
                actual,
                server.weight(),
                totalWeight,
                share,
                tolerance));
      }
    }
  }

  private int count(int id) {
    int count = 0;
    for (int route : routes) {
      count += route == id ? 1 : 0;
    }
    return count;
  }

  private String now() {
    return Flow.seconds(flow.nowMicros());
  }

  private void report(PropertyDefinition property, Sentence message) {
    if (failure == null) {
      failure = new FlowViolation(property, flow.nowMicros(), message, List.of());
    }
  }
}
