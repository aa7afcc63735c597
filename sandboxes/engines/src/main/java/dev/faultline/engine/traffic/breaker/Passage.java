package dev.faultline.engine.traffic.breaker;

import dev.faultline.sim.flow.Request;
import org.jspecify.annotations.Nullable;

/// A call that a breaker has let through.
///
/// @param mayBeProbe whether the breaker had cause to be open at the time
record Passage(Request request, long sentMicros, boolean mayBeProbe) {

  /// Asked several times for each call, where a record's own is slow.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Passage it
        && sentMicros == it.sentMicros
        && request.index() == it.request.index()
        && mayBeProbe == it.mayBeProbe;
  }

  @Override
  public int hashCode() {
    return request.index();
  }
}
