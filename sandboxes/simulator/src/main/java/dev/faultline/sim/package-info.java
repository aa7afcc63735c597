/// The engine SPI: the types that an engine implements or uses, such as plans, faults, monitors,
/// traces and views.
///
/// The simulator is in the subpackages `scheduler`, `network` and `disk`. It has virtual time in
/// microseconds, one thread, and named random streams from one seed. This package does not depend
/// on it: [Engine] reaches it through [Simulator].
@NullMarked
package dev.faultline.sim;

import org.jspecify.annotations.NullMarked;
