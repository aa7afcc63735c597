package dev.faultline.engine.fleet.world;

import static dev.faultline.sim.kit.PlanBuilder.SECOND;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.NodeProgram;
import dev.faultline.api.Payload;
import dev.faultline.engine.fleet.world.FleetMessages.ConfigAck;
import dev.faultline.engine.fleet.world.FleetMessages.ConfigPush;
import dev.faultline.engine.fleet.world.FleetMessages.ConfigResend;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The control plane. It turns an operator's command into the next version of the configuration,
/// and resends the latest version until every proxy has acknowledged it.
public final class ControlPlaneNode implements NodeProgram {

  private static final long RESEND_MICROS = 5 * SECOND;

  private final FleetCluster cluster;
  private final ConfigFactory configs;
  private final Set<Integer> unacknowledged = new TreeSet<>();
  private int version;
  private @Nullable Payload config;

  /// Creates a role's configuration.
  @FunctionalInterface
  public interface ConfigFactory {

    /// The configuration with this version; empty if `command` is not for the control plane.
    Optional<Payload> create(Payload command, int version);
  }

  ControlPlaneNode(FleetCluster cluster, ConfigFactory configs, int firstVersion) {
    version = firstVersion - 1;
    this.cluster = cluster;
    this.configs = configs;
  }

  @Override
  public void start(Context context) {
    push(context);
  }

  @Override
  public void onMessage(NodeId from, Payload message, Context context) {
    if (message instanceof ConfigAck(int acknowledged)) {
      if (acknowledged == version) {
        unacknowledged.remove(from.index());
      }
      return;
    }
    Optional<Payload> next = configs.create(message, version + 1);
    if (next.isPresent()) {
      config = next.get();
      cluster.show(context.self().index(), "published", "v" + ++version);
      unacknowledged.addAll(cluster.topology().proxyNodes());
      push(context);
    }
  }

  @Override
  public void onTimer(Payload tag, Context context) {
    if (tag.equals(new ConfigResend(version)) && cluster.keepsRunning()) {
      push(context);
    }
  }

  private void push(Context context) {
    if (config != null && !unacknowledged.isEmpty()) {
      for (int proxy : unacknowledged) {
        context.send(new NodeId(proxy), new ConfigPush(version, config));
      }
      context.setTimer(RESEND_MICROS, new ConfigResend(version));
    }
  }
}
