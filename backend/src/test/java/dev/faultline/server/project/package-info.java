/// Tests on a whole server: downloaded projects.
@NullMarked
package dev.faultline.server.project;

import org.jspecify.annotations.NullMarked;
