package dev.faultline.sim.search.checker;

import dev.faultline.sim.search.SearchTransition;

/// One event that can happen at one node, independently of the others.
///
/// @param kind the event type
/// @param number the message's, request's or timer's, else -1
/// @param moment where in the callback the node crashes, as {@link ModelCheckNodeContext#crashAt}
///   takes it; -1 where it does not
/// @param lost which unsynced writes the crash loses
record ModelCheckNodeEvent(SearchTransition.Kind kind, int number, int moment, long lost) {

  static final int NO_CRASH = -1;

  static ModelCheckNodeEvent deliver(int message) {
    return new ModelCheckNodeEvent(SearchTransition.Kind.DELIVER, message, NO_CRASH, 0);
  }

  static ModelCheckNodeEvent request(int request) {
    return new ModelCheckNodeEvent(SearchTransition.Kind.ASK, request, NO_CRASH, 0);
  }

  static ModelCheckNodeEvent timer(int timer) {
    return new ModelCheckNodeEvent(SearchTransition.Kind.TIMER, timer, NO_CRASH, 0);
  }

  static ModelCheckNodeEvent crash(long lost) {
    return new ModelCheckNodeEvent(SearchTransition.Kind.CRASH, -1, NO_CRASH, lost);
  }

  static ModelCheckNodeEvent restart() {
    return new ModelCheckNodeEvent(SearchTransition.Kind.RESTART, -1, NO_CRASH, 0);
  }

  /// This event, interrupted by a crash.
  ModelCheckNodeEvent crashingAt(int crashMoment, long lostWrites) {
    return new ModelCheckNodeEvent(kind, number, crashMoment, lostWrites);
  }
}
