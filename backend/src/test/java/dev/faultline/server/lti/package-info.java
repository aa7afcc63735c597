/// Tests on a whole server: LTI launches, rosters and grades.
@NullMarked
package dev.faultline.server.lti;

import org.jspecify.annotations.NullMarked;
