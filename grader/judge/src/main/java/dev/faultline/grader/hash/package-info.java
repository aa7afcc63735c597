/// Hashing for cache keys, versions and tokens.
@NullMarked
package dev.faultline.grader.hash;

import org.jspecify.annotations.NullMarked;
