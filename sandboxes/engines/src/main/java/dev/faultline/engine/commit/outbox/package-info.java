/// The transactional outbox (reliable event queue): the role `outbox`. `account` commits a payment
/// together with the events that follow from it, and `stock` and `merchant` consume the events.
///
/// The model has local transactions at each service, buyers who retry an order, stock that runs
/// out, and deliveries of new stock.
///
/// ## Design
///
/// - **One strategy class runs on all three services,** with its own messages and rows. The monitor
///   reads neither; it checks the shop's ledger. A timer per row, a polled status table, log
///   tailing and a chain of outboxes all pass.
/// - **There is no broker.** An ordinary broker adds a hop and leaves the gap between commit and
///   send unchanged. RocketMQ's half message is explained in the lesson but cannot be implemented
///   here.
/// - **The payment must be committed when `onOrder` returns** (`paid-at-once`). This is the
///   protocol's availability guarantee, and it fails a strategy that does nothing. It rules out
///   committing several orders together.
/// - **`apply` refuses to overdraw.** Overselling appears as a paid order that waits. At the end of
///   a run an order is exempt only if the stock is too small for it at that time, so a waiting
///   order must not block others.
/// - **Services are not notified of a delivery.** Retrying is the protocol's only remedy. The
///   built-in strategy waits 15 ms, and quadruples the wait up to 4 s. An order that never gets its
///   books keeps a panel's run going.
/// - **Orders must complete within 5 s of the last fault, order or delivery.** Every additional
///   second would cost events for strategies that poll. For the same reason a run ends after 300 ms
///   of silence once all orders are complete, unless its plan continues for 10 s. Only those plans
///   check `outbox-drained`, and only if no old message can arrive after the 5 s.
///
/// ## Limits
///
/// - The order of events and refunds are not modelled.
/// - Scenario families wait up to 90 s and place up to about 560 orders. The fuzzer makes outages
///   last up to an hour and delays messages by up to 100 hours. A strategy that forgets orders or
///   stops retrying beyond these bounds passes.
/// - The fuzzer's long runs end early for a strategy that polls every few milliseconds, so only the
///   families' bounds apply to it.
///
/// Source: D. Pritchett, *BASE: An Acid Alternative* (ACM Queue 6(3), 2008).
@NullMarked
package dev.faultline.engine.commit.outbox;

import org.jspecify.annotations.NullMarked;
