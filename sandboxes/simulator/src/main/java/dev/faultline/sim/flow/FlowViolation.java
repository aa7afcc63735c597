package dev.faultline.sim.flow;

import dev.faultline.sim.Sentence;
import dev.faultline.sim.kit.PropertyDefinition;
import java.util.List;

/// A property violation in a flow.
///
/// @param atMicros when it is most visible; playback starts there
/// @param victims the requests to highlight
/// @param steps a few events that led to it, besides the script's faults
public record FlowViolation(
    PropertyDefinition property,
    long atMicros,
    Sentence says,
    List<FlowRequest> victims,
    List<Step> steps) {

  public FlowViolation {
    victims = List.copyOf(victims);
    steps = List.copyOf(steps);
  }

  /// A violation that the script's faults explain.
  public FlowViolation(
      PropertyDefinition property, long atMicros, Sentence message, List<FlowRequest> affected) {
    this(property, atMicros, message, affected, List.of());
  }

  /// A contributing event.
  public record Step(long atMicros, Sentence says) {}
}
