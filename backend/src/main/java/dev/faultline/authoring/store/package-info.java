/// A course's files and versions in the database.
@NullMarked
package dev.faultline.authoring.store;

import org.jspecify.annotations.NullMarked;
