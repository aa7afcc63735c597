/// Custom exercises as data, for processes that must not load an author's code. See
/// `docs/adr/0028-custom-exercises.md`.
@NullMarked
package dev.faultline.custom;

import org.jspecify.annotations.NullMarked;
