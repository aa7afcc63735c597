/// Changes to a draft: lessons, exercises, figures, puzzles and uploads.
@NullMarked
package dev.faultline.authoring.edit;

import org.jspecify.annotations.NullMarked;
