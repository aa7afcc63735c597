/// Apache Seata's AT mode. Each service commits its branch immediately, together with before and
/// after images of its rows. The coordinator's global locks keep other orders away from those rows
/// until the order is decided.
///
/// The three services are under test. The model also has the local lock, and outside writes that
/// take no global lock.
///
/// ## Design
///
/// - **The monitor keeps its own row images** and never reads undo records. Updating first or
///   locking first, one undo row or many, and a marker on disk or in memory must all pass. Each
///   local commit must apply a whole branch, undo a whole branch, or change no business row. A
///   report is checked against this when it is sent.
/// - **The local lock is the open transaction.** A service has one connection, and all branches
///   touch the same row, so there is also one global lock per service. While an order has
///   uncommitted changes, calls for other orders and outside writes wait. Calls for the same order
///   are delivered, which is how a rollback can arrive first.
/// - **The engine does all messaging.** A strategy has no timers and no clock. The engine retries a
///   lock request, and delivers exactly one response that belongs to that request. A marker against
///   a late grant therefore need not survive a crash, and a committed order needs none.
/// - **The coordinator times out only on silence.** It never rolls back a branch that keeps
///   requesting a lock, so the strategy has to break the deadlock. It must do so within 50
///   refusals, and must not abort before the third unless it has crashed.
/// - **A row that equals its before image also counts as dirty.** Seata treats it as already
///   restored, but in the ledger that loses a payment.
/// - **A dirty order keeps its locks and is exempt from the final checks.** Later orders are rolled
///   back immediately, so that the run becomes quiescent.
/// - **Only global locks appear in the ledger.** The local lock begins one hop earlier, and is
///   displayed next to it.
///
/// ## Limits
///
/// - SQL, inserts, deletes, reads and multiple connections are not modelled.
/// - Purging is checked by counting rows at the end of a run, and not at all if an order is dirty.
///   Row sizes and the number of commits are not measured.
/// - The coordinator grants no lock after its decision, and holds one for every applied branch. No
///   strategy can therefore violate `no-late-freeze`, and `thawed` is violated before
///   `all-or-nothing`.
@NullMarked
package dev.faultline.engine.commit.at;

import org.jspecify.annotations.NullMarked;
