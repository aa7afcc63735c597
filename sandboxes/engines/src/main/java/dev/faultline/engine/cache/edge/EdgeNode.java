package dev.faultline.engine.cache.edge;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.cache.api.EdgeCache;
import dev.faultline.engine.cache.api.EdgeContext;
import dev.faultline.engine.cache.api.EdgeRequest;
import dev.faultline.engine.cache.api.EdgeResponse;
import dev.faultline.engine.cache.edge.http.EdgeHttpRequest;
import dev.faultline.engine.cache.edge.http.EdgeHttpResponse;
import dev.faultline.engine.cache.edge.http.HttpHeaderFields;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.kit.StrategyAdapter;
import dev.faultline.sim.metering.Meter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs a learner's strategy on the edge. It acts as the HTTP server: each request and each fetch
/// result reaches the strategy once, even if the network duplicates or drops messages.
final class EdgeNode extends StrategyAdapter {

  /// The fetch timeout, which results in a 504.
  static final long TIMEOUT_MICROS = 10_000_000;

  /// The wall-clock time at the start of a run: midnight on 2026-01-01.
  private static final long START_SECONDS = 1_767_225_600;

  private static final int CALL_COST = 32;

  private final EdgeCache strategy;
  private final EdgeMonitor monitor;
  private final NodeId origin;
  private final Map<Integer, Caller> callers = new LinkedHashMap<>();
  private final Map<Integer, Consumer<EdgeResponse>> callbacks = new LinkedHashMap<>();
  private int fetches;
  private @Nullable SimulatedContext edgeContext;

  private record Caller(NodeId user, EdgeHttpRequest request) {}

  EdgeNode(EdgeCache strategy, EdgeMonitor monitor, NodeId origin) {
    this.strategy = strategy;
    this.monitor = monitor;
    this.origin = origin;
  }

  /// Converts simulated time to epoch seconds.
  static long seconds(long micros) {
    return START_SECONDS + micros / 1_000_000;
  }

  @Override
  public void start(Context context) {
    edgeContext = new SimulatedContext(context);
  }

  @Override
  public void onMessage(NodeId from, Payload message, Context context) {
    if (message instanceof EdgeMessages.Ask incoming && !callers.containsKey(incoming.number())) {
      EdgeHttpRequest request = incoming.request();
      callers.put(incoming.number(), new Caller(from, request));
      monitor.onRequest(EdgeTopology.NAMES.get(from.index()), request);
      beforeCallback("onRequest");
      strategy.onRequest(request, Objects.requireNonNull(edgeContext));
      monitor.afterCallback();
    } else if (message instanceof EdgeMessages.Answer reply) {
      completeFetch(reply);
    } else if (message instanceof EdgeMessages.Purge purge) {
      monitor.onPurge(purge.url());
      beforeCallback("onPurge");
      strategy.onPurge(purge.url(), Objects.requireNonNull(edgeContext));
      monitor.afterCallback();
    }
  }

  @Override
  public void onTimer(Payload tag, Context context) {
    if (tag instanceof EdgeMessages.Limit limit) {
      completeFetch(new EdgeMessages.Answer(limit.fetch(), 504, "", ""));
    }
  }

  private void completeFetch(EdgeMessages.Answer reply) {
    Consumer<EdgeResponse> then = callbacks.remove(reply.number());
    if (then != null) {
      EdgeHttpResponse response = reply.response();
      monitor.onFetched(response);
      beforeCallback("then");
      then.accept(response);
      monitor.afterCallback();
    }
  }

  private final class SimulatedContext implements EdgeContext {

    private final Context context;

    SimulatedContext(Context context) {
      this.context = context;
    }

    @Override
    public long nowSeconds() {
      return seconds(context.nowMicros());
    }

    @Override
    public void fetch(EdgeRequest request, Consumer<EdgeResponse> then) {
      EdgeHttpRequest sent = checkRequest("fetch", request);
      HttpHeaderFields others = sent.fields().without("If-None-Match").without("If-Modified-Since");
      if (!others.equals(caller(sent).request().fields())) {
        throw new ApiMisuseException(
            "edge-changed", "fetch: only conditions may be added to a request");
      }
      callbacks.put(fetches + 1, ApiMisuseException.requireNonNull("fetch", then));
      int number = ++fetches;
      context.send(
          origin, new EdgeMessages.Ask(number, sent.method(), sent.url(), sent.fields().text()));
      monitor.onFetch(number, sent);
      context.setTimer(TIMEOUT_MICROS, new EdgeMessages.Limit(number));
    }

    @Override
    public void respond(EdgeRequest request, EdgeResponse response) {
      EdgeHttpRequest original = checkRequest("respond", request);
      EdgeHttpResponse sent = EdgeHttpResponse.checked("respond", response);
      context.send(
          caller(original).user(),
          new EdgeMessages.Answer(original.id(), sent.status(), sent.body(), sent.fields().text()));
      monitor.onResponse(original.id(), sent);
    }

    @Override
    public void log(String line) {
      context.log(line);
    }

    private EdgeHttpRequest checkRequest(String method, EdgeRequest request) {
      Meter.tick(CALL_COST);
      if (ApiMisuseException.requireNonNull(method, request) instanceof EdgeHttpRequest checked) {
        return checked;
      }
      throw new ApiMisuseException(
          "edge-forged", method + ": the message was not created by the engine", method);
    }

    private Caller caller(EdgeHttpRequest request) {
      return Objects.requireNonNull(callers.get(request.id()));
    }
  }
}
