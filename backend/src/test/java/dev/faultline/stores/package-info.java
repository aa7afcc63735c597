/// Compares the stores of the engine for Spring services with a real MariaDB and a real Redis.
@NullMarked
package dev.faultline.stores;

import org.jspecify.annotations.NullMarked;
