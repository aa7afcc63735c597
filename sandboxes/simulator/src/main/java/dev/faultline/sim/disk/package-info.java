/// The simulated disk of a node, which can lose or tear unsynced writes in a crash.
@NullMarked
package dev.faultline.sim.disk;

import org.jspecify.annotations.NullMarked;
