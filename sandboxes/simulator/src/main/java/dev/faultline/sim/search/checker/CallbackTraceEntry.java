package dev.faultline.sim.search.checker;

import dev.faultline.sim.TraceEvent;
import org.jspecify.annotations.Nullable;

/// One action of a callback, for the trace of a counterexample.
///
/// @param peer whom a message goes to, else -1
/// @param number the message's or timer's, else -1
/// @param content payload or text
record CallbackTraceEntry(TraceEvent.Kind kind, int peer, int number, @Nullable Object content) {}
