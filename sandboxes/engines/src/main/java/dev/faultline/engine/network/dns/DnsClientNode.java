package dev.faultline.engine.network.dns;

import static dev.faultline.sim.kit.PlanBuilder.MILLI;
import static dev.faultline.sim.kit.PlanBuilder.SECOND;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.NodeProgram;
import dev.faultline.api.Payload;
import dev.faultline.engine.network.api.DnsQuery;
import dev.faultline.engine.network.api.DnsRecord;
import dev.faultline.engine.network.api.DnsResponse;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A stub resolver with a cache, as in a browser.
class DnsClientNode implements NodeProgram {

  private final DnsMonitor monitor;
  private final DnsZones zones;
  private final Map<String, Cached> cache = new TreeMap<>();

  /// When the user opened a link, by the ID of its query.
  private final Map<Integer, Long> openedMicros = new TreeMap<>();

  private record Cached(DnsRecord answer, long expirySeconds) {}

  DnsClientNode(DnsMonitor monitor, DnsZones zones) {
    this.monitor = monitor;
    this.zones = zones;
  }

  @Override
  public void start(Context context) {}

  @Override
  public void onTimer(Payload tag, Context context) {}

  @Override
  public void onMessage(NodeId from, Payload message, Context context) {
    switch (message) {
      case DnsCommand.Dig dig -> query(dig.name(), context);
      case DnsCommand.DigWithId(String name, int id) ->
          context.send(new NodeId(DnsServer.RESOLVER_NODE), new DnsQuery(id, name));
      case DnsCommand.ZeroTtls _ -> zones.zeroTtls();
      case DnsCommand.Open open -> open(open.name(), context);
      case DnsCommand.Prefetch prefetch when cached(prefetch.name(), context).isEmpty() ->
          query(prefetch.name(), context);
      case DnsCommand.Wait wait -> context.setTimer(wait.seconds() * SECOND, wait);
      case DnsCommand.Update update -> zones.apply(update);
      case DnsResponse response -> receive(response, context);
      default -> {}
    }
  }

  private void open(String name, Context context) {
    cached(name, context)
        .ifPresentOrElse(
            answer -> monitor.opened(context.self().index(), answer, 0),
            () -> openedMicros.put(query(name, context), context.nowMicros()));
  }

  private Optional<DnsRecord> cached(String name, Context context) {
    return Optional.ofNullable(cache.get(name))
        .filter(entry -> entry.expirySeconds() > context.nowMicros() / SECOND)
        .map(Cached::answer);
  }

  private int query(String name, Context context) {
    int id = monitor.nextClientId();
    context.send(new NodeId(DnsServer.RESOLVER_NODE), new DnsQuery(id, name));
    return id;
  }

  private void receive(DnsResponse response, Context context) {
    DnsRecord answer = response.records().getFirst();
    long now = context.nowMicros();
    cache.put(response.name(), new Cached(answer, now / SECOND + answer.ttlSeconds()));
    Long opened = openedMicros.remove(response.id());
    if (opened != null) {
      monitor.opened(context.self().index(), answer, (now - opened) / MILLI);
    }
  }
}
