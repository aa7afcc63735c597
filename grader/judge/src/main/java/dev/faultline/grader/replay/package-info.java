/// Replays single runs of an exercise's example strategies, so that tests need not grade each one.
@NullMarked
package dev.faultline.grader.replay;

import org.jspecify.annotations.NullMarked;
