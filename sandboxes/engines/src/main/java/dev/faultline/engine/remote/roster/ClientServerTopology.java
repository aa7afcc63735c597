package dev.faultline.engine.remote.roster;

import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Topology;
import dev.faultline.sim.adversary.FuzzSpec;
import java.util.List;

/// The node ids: the server is node 0, and the clients follow.
///
/// @param clients the number of clients
public record ClientServerTopology(int clients) {

  public static final int SERVER = 0;
  public static final int FIRST_CLIENT = 1;

  /// The phones in front of their server.
  public static final Topology DRAWING =
      Topology.EMPTY.tier("c").tier("s").kind(Topology.Kind.PHONE, "c").link("c", "s");

  /// The topology of `plan`.
  ///
  /// @throws IllegalArgumentException when the plan is not for remote calls
  public static ClientServerTopology of(Plan plan) {
    if (plan.sizes().size() != 2 || plan.size(0) != 1 || plan.size(1) < 1) {
      throw new IllegalArgumentException(
          "a plan for remote calls has one server and some clients, not " + plan.sizes());
    }
    for (Operation operation : plan.operations()) {
      if (operation.node() == SERVER) {
        throw new IllegalArgumentException("operations must target a client, not the server");
      }
    }
    return new ClientServerTopology(plan.size(1));
  }

  /// As the sizes of a plan.
  public List<Integer> sizes() {
    return List.of(1, clients);
  }

  /// Indices of all clients.
  public List<Integer> allClients() {
    return FuzzSpec.nodes(FIRST_CLIENT, clients);
  }

  public boolean isClient(int node) {
    return node >= FIRST_CLIENT && node < FIRST_CLIENT + clients;
  }

  /// The name of `node`, such as `s0` or `c1`.
  public static String name(int node) {
    return (node == SERVER ? "s" : "c") + node;
  }
}
