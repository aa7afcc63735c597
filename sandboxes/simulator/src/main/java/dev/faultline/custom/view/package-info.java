/// The widgets, labels and captions that an author declares in an exercise's `view/` folder.
///
/// A view is data, which the server applies to a finished trace. It therefore runs no author's
/// code, cannot change a verdict, and also applies to stored runs.
@NullMarked
package dev.faultline.custom.view;

import org.jspecify.annotations.NullMarked;
