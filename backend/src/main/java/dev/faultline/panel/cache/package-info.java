/// Keeps the costly results behind figures and panels on disk, across restarts.
@NullMarked
package dev.faultline.panel.cache;

import org.jspecify.annotations.NullMarked;
