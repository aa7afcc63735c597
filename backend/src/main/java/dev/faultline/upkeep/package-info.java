/// Incremental database maintenance that runs in the background of the server.
@NullMarked
package dev.faultline.upkeep;

import org.jspecify.annotations.NullMarked;
