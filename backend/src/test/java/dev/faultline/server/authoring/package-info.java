/// Tests on a whole server: instructors' own content.
@NullMarked
package dev.faultline.server.authoring;

import org.jspecify.annotations.NullMarked;
