/// Turns the declarations of a spec into a problem. They are untrusted: their number and size are
/// bounded, and their SQL has the same allow-list and work limit as a learner's.
@NullMarked
package dev.faultline.engine.spring.declared;

import org.jspecify.annotations.NullMarked;
