/// Gossip replication: every node holds a copy of one map, accepts writes at any time, and spreads
/// them to its peers.
///
/// The model has up to 16 nodes with partial membership views, puts and deletes, message loss,
/// duplication and delay, partitions, crashes and clock skew. The panel with a thousand nodes uses
/// a separate model, in the package `epidemic`.
///
/// ## Design
///
/// - **The monitor checks the values that nodes return from `get`.** It reads neither messages nor
///   versions, because digests, hash trees and broadcast trees must all pass with any versioning
///   scheme. It reads every key after each callback, or after each tick if there are many keys. No
///   value is put twice, so a value identifies its write.
/// - **A write supersedes the writes that its node has returned before.** If several deletes could
///   explain a missing value, the node is assumed to know only what they have in common. Any of
///   several concurrent writes may win, and the winner may change, so strategies that keep siblings
///   pass.
/// - **No separate rule for the winner is needed.** The node that made the later write may never
///   return the earlier one again, and eventually all nodes must agree with that node.
/// - **Deadlines are generous:** 25 ticks without faults, and 300 otherwise. Peers are chosen at
///   random, and a correct strategy must not fail in thousands of runs. A run ends five ticks after
///   the faults have stopped and all nodes agree, so only failing runs last that long.
/// - **Bytes are counted in one configuration only,** with 16 nodes and large values. With small
///   values a digest is as large as the state, and any bound would dictate a message format.
///
/// ## Limits
///
/// - Membership changes, failure detection, lost disks and Byzantine nodes are not modelled.
/// - The longest absence is 1,200 ticks in the families and 12,000 in the limit search, and a year
///   on the clocks. A strategy that drops tombstones (death certificates) later than that passes.
/// - Memory and disk usage are not bounded.
///
/// Source: A. Demers et al., *Epidemic Algorithms for Replicated Database Maintenance* (PODC 1987).
/// Unlike the paper, the model has no globally trusted timestamps. Of two writes, the one whose
/// node had already returned the other must win.
@NullMarked
package dev.faultline.engine.gossip;

import org.jspecify.annotations.NullMarked;
