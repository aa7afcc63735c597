package dev.faultline.sim;

/// A client request in a plan.
///
/// @param atMicros when
/// @param node index of the node that receives it
/// @param what such as a value to propose; its meaning is the engine's
public record Operation(long atMicros, int node, String what) {

  public Operation {
    if (atMicros < 0 || node < 0) {
      throw new IllegalArgumentException(
          "an operation at " + atMicros + " us for node " + node + " is invalid");
    }
  }
}
