/// Decides which tests and which of their cases a run of `./faultline test` includes.
@NullMarked
package dev.faultline.testing;

import org.jspecify.annotations.NullMarked;
