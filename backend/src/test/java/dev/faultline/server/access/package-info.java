/// Tests on a whole server: who may reach what.
@NullMarked
package dev.faultline.server.access;

import org.jspecify.annotations.NullMarked;
