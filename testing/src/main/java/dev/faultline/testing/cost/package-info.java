/// Measures the processor time of test classes and build steps, for `./faultline test --costs`.
@NullMarked
package dev.faultline.testing.cost;

import org.jspecify.annotations.NullMarked;
