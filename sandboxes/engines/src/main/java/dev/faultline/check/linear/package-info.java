/// Judges whether what clients saw of a store of keys is linearizable: whether every call can be
/// given one moment between its beginning and its answer, so that a store which does one thing at a
/// time would have answered alike. [Linearizability] is the way in.
@NullMarked
package dev.faultline.check.linear;

import org.jspecify.annotations.NullMarked;
