package dev.faultline.engine.traffic.breaker;

import dev.faultline.engine.traffic.api.CircuitBreaker;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.Health;
import dev.faultline.sim.flow.Station;
import java.util.function.LongPredicate;

/// What stands before the calls to a service: a breaker, or the yardstick that it is held against.
///
/// @param allows whether a call is made, by the time
record Guard(LongPredicate allows, Listener listener) {

  /// Hears how calls have ended.
  interface Listener {
    void onResult(long nowMicros, long tookMicros, CircuitBreaker.Result result);
  }

  static Guard of(CircuitBreaker breaker) {
    return new Guard(breaker::allow, breaker::onResult);
  }

  /// Sees how `station` is, and so needs no results.
  static Guard allSeeing(Station station) {
    return new Guard(_ -> station.health().is(Health.WELL), (_, _, _) -> {});
  }

  /// Whether a call is made now. What is thrown counts against the breaker.
  boolean allow(long nowMicros) {
    try {
      return allows.test(nowMicros);
    } catch (Exception | Error thrown) {
      throw Flow.blamed("allow", thrown);
    }
  }

  /// A call has ended.
  void tell(long nowMicros, long tookMicros, CircuitBreaker.Result result) {
    try {
      listener.onResult(nowMicros, tookMicros, result);
    } catch (Exception | Error thrown) {
      throw Flow.blamed("onResult", thrown);
    }
  }
}
