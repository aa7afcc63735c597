/// Former names of the types in `dev.faultline.sim.kit`, so that existing engines still compile. Do
/// not use them in new code.
@NullMarked
package dev.faultline.sim.cast;

import org.jspecify.annotations.NullMarked;
