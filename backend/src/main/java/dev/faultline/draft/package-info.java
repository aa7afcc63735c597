/// Drafts: source code that a visitor is editing and has not submitted.
@NullMarked
package dev.faultline.draft;

import org.jspecify.annotations.NullMarked;
