/// The glossary page.
@NullMarked
package dev.faultline.glossary;

import org.jspecify.annotations.NullMarked;
