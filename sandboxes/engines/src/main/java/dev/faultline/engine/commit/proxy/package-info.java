/// Shared transactions: a proxy combines the statements of three services into one local
/// transaction on one database.
///
/// The model has a small connection pool with one session per connection, row locks that are held
/// until the transaction ends, database restarts, and clients that are slow, retry or crash. The
/// lesson is about pinning a transaction to a connection, so the engine handles as much of the rest
/// as it can. Strategies are written against `TransactionProxy` and `Pool`, so both must stay
/// compatible.
///
/// ## Design
///
/// - **The proxy and the database are one node.** `Pool` is called like a driver and never blocks.
///   The proxy always knows the outcome of a commit, and a run's messages do not include those
///   between the two.
/// - **The engine delivers results.** It waits for locks, and sends and resends results to the
///   services. A strategy decides only when and where a statement runs, and how a transaction ends.
/// - **Orphaned transactions are detected only by an idle timeout.** No callback reports a lost
///   client, since a proxy needs the timeout anyway. It may abort after 100 ms and must abort after
///   200 ms, so that both per-XID timers and periodic sweeps pass.
/// - **Every runnable statement must have run when a callback returns.** This is stricter than a
///   bound on waiting time or a minimum pool utilisation, needs no calibration, and fails at the
///   responsible event. An XID that was idle for 100 ms before it began is exempt, because the
///   monitor cannot see whether the proxy abandoned it.
/// - **A plan restarts the database; the whole machine crashes only in a panel.** Messages carry
///   the time at which their order began. After a crash the engine responds for older orders from
///   each order's row in the database. A strategy therefore needs no disk, and a commit stays one
///   forced write.
/// - **The XID is the order id.** A rolled-back order is not retried.
///
/// ## Limits
///
/// - A connection never breaks during a commit. The proxy would then be in doubt, which is the
///   subject of the RPC lesson.
/// - Finished XIDs need not be purged. That would require a bound on message delay, or ids issued
///   by the proxy.
/// - SQL and the duration of a database restart are not modelled.
@NullMarked
package dev.faultline.engine.commit.proxy;

import org.jspecify.annotations.NullMarked;
