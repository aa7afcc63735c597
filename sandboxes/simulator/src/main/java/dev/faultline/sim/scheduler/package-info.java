/// The discrete-event scheduler. It runs the nodes on one thread in virtual time, injects the
/// planned faults, enforces the limits of a run, and records each event in the digest and the
/// trace.
@NullMarked
package dev.faultline.sim.scheduler;

import org.jspecify.annotations.NullMarked;
