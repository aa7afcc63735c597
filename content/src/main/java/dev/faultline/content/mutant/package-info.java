/// Mutation testing of exercises: a small change to a correct strategy that still passes shows what
/// the exercise does not check.
@NullMarked
package dev.faultline.content.mutant;

import org.jspecify.annotations.NullMarked;
