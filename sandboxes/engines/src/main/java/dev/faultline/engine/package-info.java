/// The built-in engines, with one subpackage for each topic.
@NullMarked
package dev.faultline.engine;

import org.jspecify.annotations.NullMarked;
