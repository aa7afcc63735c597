/// At-most-once RPC across client and server crashes: the role `transfer`, in which each call pays
/// money.
///
/// The model has clients that lose their memory, their callers and their clocks in a crash, a bank
/// that may refuse a payment, and deadlines. Messages can be lost, duplicated and delayed without
/// bound.
///
/// ## Design
///
/// - **The monitor checks payments at the bank.** It reads neither messages nor tables, because
///   acknowledged windows, slots and tickets must all pass.
/// - **The server's disk is a database.** All payments and writes between two syncs form one
///   transaction. At-most-once execution needs the effect and its record to become durable
///   together, which a plain disk does not offer. "Pay, sync, record" remains a possible mistake,
///   and group commit is possible. Clients have a plain disk.
/// - **A transfer is identified by its payee,** which is unique. Payee names are unordered. Like
///   random keys, they distinguish calls but do not help the server to discard old results.
/// - **The bank may refuse a transfer and accept it later.** Otherwise no call would have to end as
///   `failed`, and the promise that a failed transfer is never paid could not be violated.
/// - **A node's clock restarts at 0 after a crash,** so neither an incarnation number nor the
///   expiry of an entry can be based on time.
/// - **Most deadlines are the earliest that the task allows:** 200 ms after the faults stop, plus
///   10 ms for each earlier call, so that handling one call at a time is enough. The other
///   deadlines are random.
/// - **The server's table is measured once, in bytes on disk,** after each client has made a last
///   call with no other call open. Before that, a correct server may have to keep any number of
///   results.
/// - **Messages are wrapped in an envelope,** so that a plan can target the third message on a link
///   regardless of its type.
///
/// ## Limits
///
/// - Torn writes and clock drift are not modelled. Clients always restart, so no leases are needed.
/// - The server's memory and the number of messages are not measured.
/// - A leak of less than about five bytes per call, or six per restart, stays below the bound in
///   runs of this length.
/// - A random incarnation number passes if it is long enough not to repeat.
///
/// Sources: A. Birrell and B. Nelson, *Implementing Remote Procedure Calls* (ACM TOCS 2(1), 1984),
/// and C. Lee et al., *Implementing Linearizability at Large Scale and Low Latency* (SOSP 2015).
/// Unlike in the second paper, clients have a disk and need no leases.
@NullMarked
package dev.faultline.engine.remote.transfer;

import org.jspecify.annotations.NullMarked;
