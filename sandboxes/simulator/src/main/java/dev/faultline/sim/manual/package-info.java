/// Manual actions in panels and puzzles: their text form, the actions that are possible next, and
/// the search for the shortest solution of a puzzle.
@NullMarked
package dev.faultline.sim.manual;

import org.jspecify.annotations.NullMarked;
