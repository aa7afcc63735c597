/// Short-lived state that all nodes share: in Redis in a cluster, and otherwise in memory. Losing
/// it loses nobody's work.
@NullMarked
package dev.faultline.sharedstate;

import org.jspecify.annotations.NullMarked;
