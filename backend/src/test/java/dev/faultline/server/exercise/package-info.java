/// Tests on a whole server: exercises, submissions and verdicts.
@NullMarked
package dev.faultline.server.exercise;

import org.jspecify.annotations.NullMarked;
