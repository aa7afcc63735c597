/// Figures that are drawn from runs: how a run is produced, which part is shown, and what is
/// asserted about it.
@NullMarked
package dev.faultline.content.trace;

import org.jspecify.annotations.NullMarked;
