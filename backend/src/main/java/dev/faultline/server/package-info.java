/// Assembles and starts the web application.
@NullMarked
package dev.faultline.server;

import org.jspecify.annotations.NullMarked;
