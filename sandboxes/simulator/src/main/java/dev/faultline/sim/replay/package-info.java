/// Reproducible runs: replays, their binary encoding in links, and the shrinker that minimises a
/// failing run.
@NullMarked
package dev.faultline.sim.replay;

import org.jspecify.annotations.NullMarked;
