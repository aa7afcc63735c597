/// Runs an author's spec in the simulator. Only runners and downloaded projects use this package.
@NullMarked
package dev.faultline.custom.run;

import org.jspecify.annotations.NullMarked;
