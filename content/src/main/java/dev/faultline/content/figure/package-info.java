/// Sanitises SVG files so that they can be inlined in a page.
@NullMarked
package dev.faultline.content.figure;

import org.jspecify.annotations.NullMarked;
