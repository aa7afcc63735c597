/// The command line: one class per command, and {@link dev.faultline.cli.Main}, which selects it.
/// Only `serve` starts Spring.
@NullMarked
package dev.faultline.cli;

import org.jspecify.annotations.NullMarked;
