/// What an import tells the author: its result, its notices and its refusals.
@NullMarked
package dev.faultline.importer.report;

import org.jspecify.annotations.NullMarked;
