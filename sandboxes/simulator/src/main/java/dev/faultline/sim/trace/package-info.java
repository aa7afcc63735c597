/// Reads recorded traces: it groups their events, computes the intervals of messages and crashes,
/// and writes them as JSON or as a transcript.
@NullMarked
package dev.faultline.sim.trace;

import org.jspecify.annotations.NullMarked;
