/// Applies assignments' rules to a learner's work as it happens.
@NullMarked
package dev.faultline.course.assessment;

import org.jspecify.annotations.NullMarked;
