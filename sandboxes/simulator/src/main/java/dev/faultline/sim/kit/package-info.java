/// The role kit: role definitions, plan builders, operation codecs, and base classes for engines,
/// clusters, nodes and monitors. Start at [RoleDefinition].
@NullMarked
package dev.faultline.sim.kit;

import org.jspecify.annotations.NullMarked;
