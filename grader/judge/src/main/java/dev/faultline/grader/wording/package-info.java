/// The grader's messages, in Chinese and English.
@NullMarked
package dev.faultline.grader.wording;

import org.jspecify.annotations.NullMarked;
