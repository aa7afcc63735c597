/// Tests on a whole server: panels and puzzles.
@NullMarked
package dev.faultline.server.panel;

import org.jspecify.annotations.NullMarked;
