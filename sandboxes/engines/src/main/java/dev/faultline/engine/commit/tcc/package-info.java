/// Try-Confirm-Cancel: the role `tcc`. The shop's three services reserve first, and later consume
/// or release the reservation.
///
/// The engine's coordinator keeps an activity log. It cancels an order after a refusal, a timeout,
/// or a restart before the decision. Calls can be lost, duplicated and delayed without bound.
///
/// ## Design
///
/// - **The monitor checks what a participant commits,** not its rows, because fence tables,
///   reservation rows and watermarks must all pass.
/// - **The resource is a pair of totals that validates nothing.** `reserve`, `consume` and
///   `release` belong to the same transaction as the participant's own rows, and reach the ledger
///   when it commits. Writing the fence in a separate transaction is therefore a possible mistake.
/// - **Uncommitted changes are rolled back when a call returns,** and the return value is the
///   response. A response is checked when it is sent, so a missing commit fails in the simplest
///   run, without a crash.
/// - **Each branch carries a deadline, and clocks never go back.** A fence can expire only if
///   something else rejects a late Try, and network delay has no bound. The coordinator may cancel
///   long before the deadline, so the clock alone does not replace the fence.
/// - **There are no timers.** Participants purge old rows during calls, so expiry needs no forced
///   write of its own, and a run becomes quiescent.
/// - **Row size is measured in bytes after each Try that reserves,** relative to the branches that
///   are still live. The bound stays valid whichever orders the shrinker removes.
/// - **The coordinator forces two log records per order:** one before Try, and the decision. The
///   completion record is not forced.
///
/// ## Limits
///
/// - Calls to one service never overlap, so the row locks that a real fence needs are not required.
/// - Clocks are exact, and the activity log is never truncated.
/// - Confirm and Cancel cannot report failure. An unreachable service is retried forever,
///   eventually once a minute.
/// - A leak of a few bytes per order can stay below the bound in runs of this length.
///
/// Sources: the tentative operations of P. Helland, *Life beyond Distributed Transactions* (CIDR
/// 2007), and the fence of Apache Seata (`SpringFenceHandler`). Unlike in Seata, a repeated Try is
/// the same branch, and a fence expires at its order's deadline instead of after a fixed time.
@NullMarked
package dev.faultline.engine.commit.tcc;

import org.jspecify.annotations.NullMarked;
