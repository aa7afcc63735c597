/// The fuzzer that all engines share: it injects every fault that an exercise allows.
@NullMarked
package dev.faultline.sim.adversary;

import org.jspecify.annotations.NullMarked;
