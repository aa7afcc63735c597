/// Roles, leaving, removal and erasure.
@NullMarked
package dev.faultline.course.member;

import org.jspecify.annotations.NullMarked;
