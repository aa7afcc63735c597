/// The lesson list, lessons and exercises, as pages and as JSON.
@NullMarked
package dev.faultline.lesson;

import org.jspecify.annotations.NullMarked;
