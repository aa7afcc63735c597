package dev.faultline.sim.search;

import dev.faultline.sim.TraceEvent;
import java.util.List;

/// The path to a state as a trace, so that it can be shown like other failures.
///
/// Time is not modelled; each transition is given a millisecond to space out diagrams.
///
/// @param nodes names of the nodes, by index
/// @param events in the order in which they happened
public record CounterexampleTrace(List<String> nodes, List<TraceEvent> events) {

  public CounterexampleTrace {
    nodes = List.copyOf(nodes);
    events = List.copyOf(events);
  }
}
