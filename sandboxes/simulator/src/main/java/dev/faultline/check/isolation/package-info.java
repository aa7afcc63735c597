/// The transaction isolation checker: it finds the phenomena in a history, the evidence for each,
/// and the isolation levels that allow them.
///
/// ```java
/// var report = IsolationReport.of(history); // r1(x0) r2(x0) w1(x1) c1 w2(x2) c2
/// report.allows(IsolationLevel.SNAPSHOT_ISOLATION); // false
/// report.find(IsolationPhenomenon.P4).map(AnomalyFinding::describe); // T2 read x=0; …
/// ```
///
/// A simulated engine, which knows every version, fills in a [TransactionHistory].
///
/// # Definitions
///
/// The phenomena are those of Adya: cycles of dependencies between committed transactions. We read
/// them as the models in github.com/lorin/transactions-alloy quote them from the paper of 2000 by
/// Adya, Liskov and O'Neil. Where sources differ, or leave a choice, these apply:
///
/// - **Snapshot isolation** rules out G1 and G-nonadjacent, a cycle in which no two
///   anti-dependencies follow each other (jepsen.io/consistency/phenomena/g-nonadjacent; Elle's
///   `consistency_model.clj`). Adya's G-SIa and G-SIb say the same about given moments of start and
///   commit. We ask whether any such moments explain the history, so an old snapshot is allowed. If
///   there is also a G1c cycle, a G-nonadjacent cycle may visit a transaction twice.
/// - **G2-item** as quoted needs one item anti-dependency, and could have predicate ones beside it.
///   Like Elle's `txn.clj` we count item ones alone: locks on rows alone, which this level stands
///   for, let the mixed cycles pass.
/// - **Searches** depend on the last write that changed what matches, as in the paper of 2000, not
///   on the writers of the versions seen, as in Adya's thesis. But if that last write is the
///   reader's own, and it saw a later version, it depends on the writer of that one. Of the later
///   writes that change what matches we take the next; write dependencies lead to the others.
/// - **OTV** is quoted from Bailis et al. with the older version read before the newer one. Then
///   PostgreSQL's read committed would have it, which it does not in Hermitage, so we ask for the
///   other order.
/// - **PMP** is defined by the overlap of two conditions. We count a write only if it changes what
///   matches either, in the same way: otherwise one snapshot could explain both searches.
/// - **P4** is a cycle by one key, of one anti-dependency and write dependencies.
/// - A transaction that does **not see its own write** is outside Adya's model. A faulty engine can
///   cause it, so we report it, and no level allows it. Reads of own writes make no dependencies.
/// - A **deleted** key may be written again. Its dead version is an ordinary version, but matches
///   no condition.
///
/// Anomalies and cases are those of Hermitage (github.com/ept/hermitage).
@NullMarked
package dev.faultline.check.isolation;

import org.jspecify.annotations.NullMarked;
