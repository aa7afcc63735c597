package dev.faultline.sim.search.checker;

import dev.faultline.sim.Property;
import dev.faultline.sim.Sentence;
import org.jspecify.annotations.Nullable;

/// The state at which the search ended, and the reason.
///
/// @param state the last state on the path; -1 if the initial state was not reached
/// @param last the following transition, in which a program under test threw, or null
/// @param property the violated property; null after an exception
/// @param message the description of the violation; null after an exception
record ModelCheckViolation(
    int state,
    @Nullable NodeTransitionEffect last,
    @Nullable Property property,
    @Nullable Sentence message) {

  static ModelCheckViolation violated(int state, Property property, Sentence message) {
    return new ModelCheckViolation(state, null, property, message);
  }

  static ModelCheckViolation thrown(int state, NodeTransitionEffect last) {
    return new ModelCheckViolation(state, last, null, null);
  }
}
