/// The model checker: breadth-first search and state encoding. Its entry point is {@link
/// dev.faultline.sim.search.checker.ModelChecker}.
@NullMarked
package dev.faultline.sim.search.checker;

import org.jspecify.annotations.NullMarked;
