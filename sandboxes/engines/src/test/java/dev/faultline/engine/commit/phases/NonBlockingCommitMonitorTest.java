package dev.faultline.engine.commit.phases;

import static dev.faultline.engine.commit.phases.NonBlockingCommitTopology.COUNT;
import static dev.faultline.engine.commit.phases.NonBlockingCommitTopology.MERCHANT;
import static dev.faultline.engine.commit.phases.NonBlockingCommitTopology.STRATEGY_SIZES;
import static dev.faultline.engine.commit.shop.ShopTopology.ACCOUNT;
import static dev.faultline.engine.commit.shop.ShopTopology.SHOP;
import static dev.faultline.engine.commit.shop.ShopTopology.STOCK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.commit.api.Decision;
import dev.faultline.engine.commit.api.Order;
import dev.faultline.engine.commit.shop.ShopBalances;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.fixture.StubMarks;
import dev.faultline.sim.Broken;
import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SentenceRenderer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NonBlockingCommitMonitorTest {

  private static final Order FIRST = ShopConstants.DEFAULT_ORDER;
  private static final Order SECOND = new Order(2, 30, 1);
  private static final long HEAL = 6_000_000;

  private long nowMicros;
  private NonBlockingCommitMonitor monitor = monitorWith(new Fault.Cut(0, 0, 0, 0));

  @Test
  void commitEverywhereMovesMoneyAndBooks() {
    allVote();

    allDecide(Decision.COMMIT);

    assertThat(monitor.broken()).isNull();
    assertThat(monitor.atEnd()).isNull();
    assertThat(monitor.levels()).isEqualTo(new ShopBalances(70, 2, 30));
  }

  @Test
  void bothOutcomesAreRejected() {
    allVote();
    monitor.onDecision(SHOP, FIRST, Decision.COMMIT);

    monitor.onDecision(STOCK, FIRST, Decision.ABORT);

    assertViolation(monitor.broken(), "one-outcome", "both.ABORT");
  }

  @Test
  void reversedDecisionIsRejected() {
    allVote();
    monitor.onDecision(STOCK, FIRST, Decision.ABORT);

    monitor.onDecision(STOCK, FIRST, Decision.COMMIT);

    assertViolation(monitor.broken(), "one-outcome", "reversed.COMMIT");
  }

  @Test
  void commitWithTwoYesesIsRejected() {
    monitor.onOrder(FIRST);
    monitor.onVote(ACCOUNT, FIRST);
    monitor.onVote(STOCK, FIRST);

    monitor.onDecision(SHOP, FIRST, Decision.COMMIT);

    assertViolation(monitor.broken(), "all-voted-yes", "no-yes");
  }

  @Test
  void lockedRowVotesNo() {
    allVote();
    monitor.onOrder(SECOND);

    monitor.onVote(MERCHANT, SECOND);

    assertThat(monitor.state(SECOND).decision(MERCHANT)).isEqualTo(Decision.ABORT);
  }

  @Test
  void crashBeforeSyncLosesVote() {
    monitor.onOrder(FIRST);
    monitor.atSync(() -> monitor.onVote(STOCK, FIRST));

    monitor.crashed(STOCK, false);
    monitor.synced(STOCK);

    assertThat(monitor.openAt(STOCK)).isEmpty();
  }

  @Test
  void majorityMustNotWaitForCrashedNode() {
    allVote();

    monitor.crashed(SHOP, false);

    assertViolation(monitor.atEnd(), "majority-decides", "blocked");
  }

  @Test
  void minorityMayBlock() {
    allVote();

    monitor.crashed(SHOP, false);
    monitor.crashed(STOCK, false);

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void majorityMayBlockAfterRecentRestart() {
    allVote();
    monitor.crashed(SHOP, false);

    nowMicros = HEAL - HealthyMajorityFinder.DUE_MICROS + 1;
    monitor.crashed(STOCK, false);
    monitor.started(STOCK);

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void onlyPartitionedNodeMayKeepItsLock() {
    monitor = monitorWith(new Fault.Partition(List.of(STOCK), 0, FaultPlan.NEVER));
    allVote();
    monitor.onDecision(SHOP, FIRST, Decision.COMMIT);
    monitor.onDecision(ACCOUNT, FIRST, Decision.COMMIT);
    assertViolation(monitor.atEnd(), "majority-decides", "blocked");

    monitor.onDecision(MERCHANT, FIRST, Decision.COMMIT);

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void noProgressRequiredUnderPartialPartition() {
    monitor = monitorWith(new Fault.Cut(SHOP, STOCK, 0, FaultPlan.NEVER));

    allVote();

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void faultFreeAbortRequiresANoVote() {
    monitor = monitorWith();
    allVote();

    allDecide(Decision.ABORT);

    assertViolation(monitor.atEnd(), "no-needless-abort", "needless");
  }

  @Test
  void threeRoundTripsAreTheLimit() {
    for (long took :
        List.of(NonBlockingCommitMonitor.FAST_MICROS, NonBlockingCommitMonitor.FAST_MICROS + 1)) {
      nowMicros = 0;
      monitor = monitorWith();
      allVote();

      nowMicros = took;
      allDecide(Decision.COMMIT);

      assertThat(monitor.atEnd() == null).isEqualTo(took == NonBlockingCommitMonitor.FAST_MICROS);
    }
    assertViolation(monitor.atEnd(), "three-round-trips", "slow");
  }

  @Test
  void laterCrashDoesNotExcuseSlowOrder() {
    monitor = monitorWith(new Fault.Kill(SHOP, 100_000));
    monitor.onOrder(FIRST);

    nowMicros = 100_000;
    monitor.crashed(SHOP, false);

    assertViolation(monitor.atEnd(), "three-round-trips", "never");
  }

  private void allVote() {
    monitor.onOrder(FIRST);
    IntStream.range(ACCOUNT, COUNT).forEach(node -> monitor.onVote(node, FIRST));
  }

  private void allDecide(Decision decision) {
    IntStream.range(0, COUNT).forEach(node -> monitor.onDecision(node, FIRST, decision));
  }

  private NonBlockingCommitMonitor monitorWith(Fault... faults) {
    FaultPlan plan = new FaultPlan(ShopConstants.NETWORK, List.of(faults), HEAL, HEAL + 1);
    NonBlockingCommitMonitor result =
        new NonBlockingCommitMonitor(
            new Plan(STRATEGY_SIZES, List.of(), plan), ShopConstants.INITIAL_BALANCES);
    result.begin(new StubMarks(() -> nowMicros));
    return result;
  }

  private static void assertViolation(@Nullable Broken violation, String property, String key) {
    assertThat(Objects.requireNonNull(violation).property().id()).isEqualTo(property);
    assertThat(violation.says().key()).isEqualTo("broken.three." + key);
    assertThat(SentenceRenderer.of("commit", Locale.CHINESE).render(violation.says()))
        .doesNotContain("{");
  }
}
