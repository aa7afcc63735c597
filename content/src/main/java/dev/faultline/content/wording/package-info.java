/// Error messages for authors, in Chinese and English.
@NullMarked
package dev.faultline.content.wording;

import org.jspecify.annotations.NullMarked;
