package dev.faultline.sim.flow;

import dev.faultline.sim.SeededRandom;
import java.util.function.Consumer;

/// Requests that arrive at predetermined times, unlike the random [PoissonArrivals].
public final class ScheduledArrivals {

  private final Flow flow;
  private final int group;
  private final long[] atMicros;
  private final Consumer<FlowRequest> handler;
  private final SeededRandom random;
  private final Runnable arrival = this::arrive;
  private int next;

  private ScheduledArrivals(Flow flow, long[] atMicros, Consumer<FlowRequest> handler) {
    this.flow = flow;
    this.atMicros = atMicros.clone();
    this.handler = handler;
    group = flow.newGroup();
    random = flow.random("arrivals", group);
  }

  /// Starts a group of arrivals.
  ///
  /// @param atMicros ascending, and none in the past
  /// @param handler receives each request, and must end it
  public static void start(Flow flow, long[] atMicros, Consumer<FlowRequest> handler) {
    new ScheduledArrivals(flow, atMicros, handler).scheduleNext();
  }

  private void scheduleNext() {
    if (next < atMicros.length) {
      flow.after(atMicros[next++] - flow.nowMicros(), arrival);
    }
  }

  private void arrive() {
    handler.accept(flow.newRequest(group, random.nextLong()));
    scheduleNext();
  }
}
