package dev.faultline.sim.scheduler;

import dev.faultline.api.Payload;
import dev.faultline.sim.Fault;
import dev.faultline.sim.RecordAccessor;
import dev.faultline.sim.network.SimulatedNetwork;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The faults that a [dev.faultline.sim.RunListener] can inject into a running simulation. They can
/// be exported as plan faults, which reproduce the run without the listener unless two events share
/// a microsecond.
public final class FaultControls {

  private final Simulation simulation;
  private final SimulatedNetwork network;
  private final FaultScheduler scheduler;
  private final List<Fault> added = new ArrayList<>();
  private final List<SentMessage> messages = new ArrayList<>();

  /// A message that was sent.
  public static final class SentMessage {

    private final int event;
    private final int from;
    private final int to;
    private final Payload content;
    private final long sentMicros;
    private boolean isHeld;
    private long arrivalMicros = SimulatedNetwork.LOST;

    private SentMessage(int event, int from, int to, Payload content, long sentMicros) {
      this.event = event;
      this.from = from;
      this.to = to;
      this.content = content;
      this.sentMicros = sentMicros;
    }

    /// The index of its send event.
    public int event() {
      return event;
    }

    /// The index of the receiving node.
    public int to() {
      return to;
    }
  }

  private record Channel(String type, int from, int to) {}

  FaultControls(Simulation simulation) {
    this.simulation = simulation;
    network = simulation.network;
    scheduler = simulation.faults;
  }

  /// The true time.
  public long nowMicros() {
    return simulation.nowMicros();
  }

  /// Registers the message being sent. To hold a message, the caller must have registered all
  /// earlier ones, because faults identify messages by number.
  public SentMessage sent(int from, int to, Payload content) {
    SentMessage message = new SentMessage(simulation.eventCount(), from, to, content, nowMicros());
    messages.add(message);
    return message;
  }

  /// Holds the last registered message until it is released.
  public void hold() {
    messages.getLast().isHeld = true;
    network.loseNext();
  }

  /// Delivers a held message at `atMicros`, or at its earliest possible time if that is later.
  public void release(SentMessage message, long atMicros) {
    message.arrivalMicros = Math.max(atMicros, message.sentMicros + network.minDelayMicros() + 1);
    simulation.scheduleDelivery(
        message.arrivalMicros, message.event, message.from, message.to, message.content);
  }

  /// Adds a future crash or disk fault.
  public void add(Fault fault) {
    added.add(fault);
    scheduler.schedule(fault);
  }

  /// Ends the run after `events` more events, without checking liveness.
  public void endAfter(int events) {
    simulation.endAfter(simulation.eventCount() + events);
  }

  /// The number of the write or sync that `node` is making, or else of its next.
  public int ioStep(int node) {
    return simulation.node(node).crashPoints().step();
  }

  /// How often `node` has crashed.
  public int crashes(int node) {
    return simulation.node(node).incarnation();
  }

  /// All injected faults. Later messages come first, because a fault does not count messages that
  /// an earlier fault consumed.
  public List<Fault> faults() {
    List<Fault> faults = new ArrayList<>();
    Map<Channel, Integer> counts = new LinkedHashMap<>();
    for (SentMessage message : messages) {
      String type = RecordAccessor.of(message.content.getClass()).typeName();
      int nth = counts.merge(new Channel(type, message.from, message.to), 1, Integer::sum) - 1;
      if (message.arrivalMicros != SimulatedNetwork.LOST) {
        long extra = message.arrivalMicros - message.sentMicros - network.minDelayMicros();
        faults.addFirst(new Fault.Hold(type, message.from, message.to, nth, extra));
      } else if (message.isHeld) {
        faults.addFirst(new Fault.Lose(type, message.from, message.to, nth));
      }
    }
    faults.addAll(added);
    return faults;
  }
}
