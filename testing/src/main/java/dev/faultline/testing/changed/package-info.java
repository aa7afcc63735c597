/// Finds the tests that a change can affect, for `./faultline test --changed`.
///
/// It reads only the class files of the current build, so it keeps no record that could be stale.
/// [TestSelection] has the rules for each kind of file, and [DependencyGraph] those for Java.
@NullMarked
package dev.faultline.testing.changed;

import org.jspecify.annotations.NullMarked;
