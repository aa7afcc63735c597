/// Loads content folders into a {@link dev.faultline.content.CourseCatalogue}. `parsing` reads the
/// files into the types of `model`, and `validation` runs the loaded exercises, puzzles and
/// figures. The formats are described in `docs/authoring.md` and `docs/exercise-reference.md`.
@NullMarked
package dev.faultline.content;

import org.jspecify.annotations.NullMarked;
