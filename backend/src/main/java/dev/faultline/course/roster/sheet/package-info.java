/// Reads CSV and XLSX files as sheets of text.
@NullMarked
package dev.faultline.course.roster.sheet;

import org.jspecify.annotations.NullMarked;
