/// The crash recovery checker: after a crash, a database must hold all committed changes and
/// nothing else.
@NullMarked
package dev.faultline.check.recovery;

import org.jspecify.annotations.NullMarked;
