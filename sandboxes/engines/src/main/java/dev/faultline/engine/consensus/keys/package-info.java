/// A replicated key-value store with two consistency levels, used by the exercise `cap/store`.
/// *Strict* keys are linearizable and wait for a majority. *Available* keys respond immediately,
/// are causally consistent, and converge.
///
/// The model has five replicas, reads and writes of single keys, an asynchronous network,
/// crash-recovery and clock skew.
///
/// ## Design
///
/// - **The monitor checks only the responses that clients receive.** It reads neither messages nor
///   timestamps. ABD and a leader's log must both pass for strict keys. Lamport timestamps, hybrid
///   clocks and version vectors must all pass for available keys.
/// - **Each node has one client.** The client never changes its node, never retries, and keeps its
///   memory when the node crashes. Request ids and values are unique but unordered, because ordered
///   ones would serve as a perfect clock.
/// - **Strict keys go to the linearizability checker** (`check.linear`) at every read.
/// - **Causal order is defined by the responses to clients,** across all available keys. If a
///   client has seen a write, none of its reads may return a value that this write overwrote.
///   Concurrent writes may win in any order, and the winner may change, as it does in a store that
///   keeps siblings and picks one.
/// - **"Immediately" means within the callback.** Availability is therefore a safety property that
///   can be violated in a panel, and one client's calls on available keys never overlap.
/// - **Convergence is checked through reads.** After the faults stop, the clients of the majority
///   read all available keys, and the run ends when they agree. In some plans they read only at the
///   deadline, so that read repair alone does not pass.
/// - **Liveness** is required three seconds after the last delayed message, of a majority whose
///   other nodes are down or completely partitioned. It is not required while individual links stay
///   cut.
/// - **Scripted scenarios advance in message hops,** so that a partition falls between two rounds
///   of any protocol. Some are slow enough for elections and timers. In one, clocks are set back
///   when a partition begins; in another, two majorities share one slow node.
///
/// ## Limits
///
/// - Deletes, read-modify-write operations and clients that change their node are not modelled.
/// - Messages are counted, but their size is not measured. Sending all four keys in every message
///   passes.
/// - A timeout that produces a wrong response after more than 15 seconds is found only by chance.
///
/// Sources: S. Gilbert & N. Lynch, *Brewer's Conjecture and the Feasibility of Consistent,
/// Available, Partition-Tolerant Web Services* (2002); H. Attiya, A. Bar-Noy & D. Dolev, *Sharing
/// Memory Robustly in Message-Passing Systems* (JACM 42(1), 1995).
@NullMarked
package dev.faultline.engine.consensus.keys;

import org.jspecify.annotations.NullMarked;
