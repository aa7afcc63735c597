/// State machine replication with a replicated log, as in Raft, Multi-Paxos or Viewstamped
/// Replication. Every node runs the strategy under test.
///
/// ## Design
///
/// - **The monitor never reads messages,** because all three protocols must pass. A replica reports
///   the leader and calls `apply`, `restore` and `answer`. The monitor checks those calls and the
///   responses that clients receive.
/// - **The engine owns the state machine.** It is a single register, and executes a command once
///   even if the log contains it several times. Client sessions are therefore not part of the
///   exercise.
/// - **A plan chooses the leader by fast-forwarding a node's clock** (`time-out`) until that node
///   sends a message: a follower starts an election, a leader sends a heartbeat. Bugs need several
///   leaders in a particular order, and a run that waited for real timeouts would consist almost
///   entirely of idle heartbeats. Safety must not depend on time, so this is fair to every protocol
///   that does not use leases, and the task says so.
/// - **Scripted scenarios advance in message hops** of 0.2 ms, with partitions that let exactly a
///   majority vote. A dozen elections finish before any timer expires by itself.
///   `LeaderChangeScenarios` generates random sequences of leaders, and
///   `ScriptedReplicationScenarios` sets up four known kinds of bug. The fuzzer spends most of its
///   budget on these two.
/// - **Reads go to the linearizability checker** (`check.linear`) at every response. Commands are
///   unique, so it needs no search.
/// - **Liveness** is required of a majority when the other nodes are down or completely
///   partitioned. It is not required while individual links stay cut, because Raft without pre-vote
///   cannot guarantee progress then.
///
/// ## Limits
///
/// - Membership changes, chunked snapshots and torn puts are not modelled.
/// - Sizes are measured on the API's `Command` and `Snapshot` types, so a strategy that encodes
///   them as text is not measured.
/// - A burst has at most 45 commands. A bug that needs a longer backlog is found only by chance.
///
/// Source: D. Ongaro & J. Ousterhout, *In Search of an Understandable Consensus Algorithm* (2014).
@NullMarked
package dev.faultline.engine.consensus.replica;

import org.jspecify.annotations.NullMarked;
