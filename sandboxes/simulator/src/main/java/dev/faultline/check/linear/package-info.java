/// Key-value histories, and the linearizability check for unique values, [UniqueWriteRegister]. A
/// history is linearizable if every call can be given one instant between its invocation and its
/// response, so that a sequential store would have returned the same results. The general search is
/// `custom.run.WitnessSearch`.
@NullMarked
package dev.faultline.check.linear;

import org.jspecify.annotations.NullMarked;
