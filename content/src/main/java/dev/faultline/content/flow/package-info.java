/// Still figures of request flows: parses a `:::flow` directive and validates it against its runs.
@NullMarked
package dev.faultline.content.flow;

import org.jspecify.annotations.NullMarked;
