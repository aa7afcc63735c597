/// Explains what used up a budget, by repeating the run with counters instead of a trace.
@NullMarked
package dev.faultline.runner.profile;

import org.jspecify.annotations.NullMarked;
