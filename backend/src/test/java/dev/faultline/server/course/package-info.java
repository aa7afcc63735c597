/// Tests on a whole server: courses, assignments and grades.
@NullMarked
package dev.faultline.server.course;

import org.jspecify.annotations.NullMarked;
