/// Keeps parsed lessons and computed figures on disk, across restarts.
@NullMarked
package dev.faultline.content.cache;

import org.jspecify.annotations.NullMarked;
