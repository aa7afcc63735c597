/// The value model: how messages, timer tags and disk records are copied, rendered and digested.
@NullMarked
package dev.faultline.sim.value;

import org.jspecify.annotations.NullMarked;
