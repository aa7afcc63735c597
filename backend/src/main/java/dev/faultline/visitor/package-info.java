/// Identifies visitors, by a signed cookie only.
@NullMarked
package dev.faultline.visitor;

import org.jspecify.annotations.NullMarked;
