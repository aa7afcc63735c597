/// What lessons, quizzes, puzzles and submissions need to know about assignments.
@NullMarked
package dev.faultline.coursework;

import org.jspecify.annotations.NullMarked;
