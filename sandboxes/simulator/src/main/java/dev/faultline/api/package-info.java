/// The API that every strategy uses: a few records and the {@link dev.faultline.api.Context}, its
/// only access to time, random numbers, messages, timers and the disk.
@NullMarked
package dev.faultline.api;

import org.jspecify.annotations.NullMarked;
