/// The traffic simulator: thousands of requests pass through queueing stations, and are counted
/// instead of traced. A `TrafficScript` defines the load and the faults, a `FlowRole` builds a
/// `Flow` from it and checks the result, and a `FlowRecording` is what readers see.
@NullMarked
package dev.faultline.sim.flow;

import org.jspecify.annotations.NullMarked;
