package dev.faultline.sim.kit;

import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/// When the timers of a trace expire, so that a formatter can start a countdown when one is set.
public final class TimerExpiries {

  private final Map<Integer, Long> microsBySetEvent = new TreeMap<>();

  public TimerExpiries(Trace trace) {
    for (TraceEvent event : trace.events()) {
      if (event.kind() == TraceEvent.Kind.TIMER) {
        microsBySetEvent.put(event.cause(), event.timeMicros());
      }
    }
  }

  /// The expiry of the timer that the event with this index sets. It is empty for any other event,
  /// and if the timer does not expire in this run.
  public OptionalLong micros(int setEvent) {
    Long micros = microsBySetEvent.get(setEvent);
    return micros == null ? OptionalLong.empty() : OptionalLong.of(micros);
  }
}
