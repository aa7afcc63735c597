/// The simulated network. It decides whether and when each message arrives, from the plan's network
/// model and faults.
@NullMarked
package dev.faultline.sim.network;

import org.jspecify.annotations.NullMarked;
