/// Turns a learner's source code into a verdict: compile, verify, meter, run and judge.
///
/// {@link dev.faultline.grader.Judge} is the door.
@NullMarked
package dev.faultline.grader;

import org.jspecify.annotations.NullMarked;
