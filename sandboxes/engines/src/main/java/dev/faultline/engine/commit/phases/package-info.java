/// Non-blocking atomic commit, which can finish without the coordinator: the role `non-blocking`.
/// The shop and its three services all run the strategy under test.
///
/// ## Design
///
/// - **The monitor never reads messages,** because E3PC and Paxos Commit must both pass.
/// - **The engine stores votes, row locks and decisions,** each with one sync. A strategy writes
///   only what its own attempts need.
/// - **The engine calls `onTimeout`** on the nodes in turn, 20 ms apart. This replaces leader
///   election, which a learner should not have to build first. A plan can also call it at any
///   moment.
/// - **Scripted scenarios advance in waves.** The important bugs appear only after two or three
///   attempts have each been interrupted at the right message. Every message takes one hop, so a
///   plan can drop the third wave after a timeout without knowing the message types.
/// - **A strategy that waits before acting is fast-forwarded.** All clocks advance to its next
///   timer until it sends a message. To the strategy this looks like a pause of all nodes: no timer
///   fires early, and the clocks agree.
/// - **A decision is required only of nodes that have been healthy for five seconds:** all four, or
///   three with the fourth completely unreachable. A partly reachable node can disrupt every
///   attempt, so nothing is required in that case.
/// - **Textbook three-phase commit,** in which a timeout decides, is a second kind of node (sizes
///   `[0, 4]`). Presets can show it without a separate role.
///
/// ## Limits
///
/// - There are always four nodes. Any two of them intersect any three, so a strategy that queries
///   three nodes and waits for two acknowledgements is correct and passes. Some that count
///   acknowledgements carelessly pass too.
/// - A service never waits for a lock; it votes no. Old orders are never purged.
/// - Messages and disk usage are not measured.
/// - Reordering counts as a fault, so latency is checked only where every link is FIFO.
///
/// Sources: D. Skeen, *Nonblocking Commit Protocols* (SIGMOD 1981), and I. Keidar & D. Dolev,
/// *Increasing the Resilience of Distributed and Replicated Database Systems* (JCSS 57(3), 1998).
@NullMarked
package dev.faultline.engine.commit.phases;

import org.jspecify.annotations.NullMarked;
