/// Runs on a learner's own machine, and the conformance checks for engines.
@NullMarked
package dev.faultline.sim.trial;

import org.jspecify.annotations.NullMarked;
