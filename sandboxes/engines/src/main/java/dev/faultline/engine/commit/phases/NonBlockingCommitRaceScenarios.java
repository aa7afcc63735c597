package dev.faultline.engine.commit.phases;

import static dev.faultline.engine.commit.shop.ShopTopology.SHOP;
import static dev.faultline.sim.kit.PlanBuilder.SECOND;

import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.kit.ScenarioFamily;
import java.util.List;

/// The families of the non-blocking commit role that each need one specific order of messages.
final class NonBlockingCommitRaceScenarios extends NonBlockingCommitScenarios {

  static final List<ScenarioFamily> RACES =
      List.of(
          ScenarioFamily.of(
              "three-long-split",
              NonBlockingCommitRaceScenarios::new,
              NonBlockingCommitRaceScenarios::longSplit),
          ScenarioFamily.of(
              "three-head-start",
              NonBlockingCommitFuzzScenarios::new,
              NonBlockingCommitFuzzScenarios::headStart),
          ScenarioFamily.of(
              "three-late-acks",
              NonBlockingCommitRaceScenarios::new,
              NonBlockingCommitRaceScenarios::lateAcknowledgements));

  private NonBlockingCommitRaceScenarios(SeededRandom random) {
    super(random, USUAL_HOP_MICROS);
  }

  /// A service votes yes, and is partitioned for dozens of timeouts before it receives the
  /// proposal.
  private Plan longSplit() {
    long length = random.between(30, 45) * SECOND;
    order();
    plan.partition(List.of(otherThan(SHOP)), before(PROPOSAL), length);
    advance(length);
    return heal();
  }

  /// The shop makes three attempts, and each proposal is accepted by a different node. The three
  /// acknowledgements arrive during the last attempt, where they look like a majority.
  ///
  /// Each of the first two proposals arrives after the next attempt's query. A shop that sends
  /// messages to itself therefore rejects both, and proposes commit, abort and commit.
  private Plan lateAcknowledgements() {
    int first = otherThan(SHOP);
    int second = otherThan(SHOP, first);
    addJitter();
    order();
    delay(SHOP, 2, 6);

    // The second attempt's query misses `first`, which then accepts the first proposal.
    timeOut(SHOP, at(3), 1);
    partitionAt(4, first);
    delay(SHOP, 5, 11);
    partitionAt(6, SHOP, first);
    delay(first, 6, 12);

    // The third attempt's query misses `second`, which then accepts the second proposal.
    timeOut(SHOP, at(7), 1);
    partitionAt(8, second);
    partitionAt(10, SHOP);
    partitionAt(11, SHOP, second);

    advance(span(12.5));
    plan.partition(List.of(SHOP), at(0), FaultPlan.NEVER);
    return endUnhealed();
  }

  /// The messages that are sent to or by `node` after `sentHops` arrive after `arrivalHops`.
  private void delay(int node, int sentHops, int arrivalHops) {
    plan.slowNode(node, before(sentHops), span(1), span(arrivalHops - sentHops - 1));
  }

  /// Drops the messages between `group` and the other nodes that arrive after exactly `hops`.
  private void partitionAt(int hops, Integer... group) {
    plan.partition(List.of(group), before(hops), span(1));
  }
}
