/// Gives each node its own static fields, as each process has. The grader and downloaded projects
/// use the same rewriter.
@NullMarked
package dev.faultline.sim.statics;

import org.jspecify.annotations.NullMarked;
