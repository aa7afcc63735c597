/// Minimal replacements for the JDK internals that the metered copies of its collections call,
/// under the same names.
@NullMarked
package dev.faultline.runner.metered.jdk;

import org.jspecify.annotations.NullMarked;
