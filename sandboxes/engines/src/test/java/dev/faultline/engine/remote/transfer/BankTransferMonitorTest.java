package dev.faultline.engine.remote.transfer;

import static dev.faultline.engine.remote.roster.ClientServerTopology.FIRST_CLIENT;
import static dev.faultline.engine.remote.roster.ClientServerTopology.SERVER;
import static dev.faultline.engine.remote.transfer.BankTransferPlanBuilder.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Payload;
import dev.faultline.engine.fixture.StubMarks;
import dev.faultline.engine.remote.api.Receipt;
import dev.faultline.engine.remote.api.Transfer;
import dev.faultline.sim.Broken;
import dev.faultline.sim.DiscardingDisk;
import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SentenceRenderer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class BankTransferMonitorTest {

  private static final int OTHER = FIRST_CLIENT + 1;
  private static final long HEAL = 100 * MILLI;

  private final BankStorage storage = new BankStorage();
  private BankTransferMonitor monitor = monitor();
  private long nowMicros;

  record Text(String text) implements Payload {}

  @Test
  void rolledBackPaymentMayBeRepeated() {
    Transfer ann = call("ann 10");
    monitor.execute(ann);
    monitor.crashed(SERVER, true);

    monitor.done(FIRST_CLIENT, ann, pay(ann));

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void secondPaymentIsRejectedAcrossACrash() {
    Transfer ann = call("ann 10");
    pay(ann);
    monitor.crashed(SERVER, false);

    monitor.execute(ann);

    assertViolation("at-most-once", "paid-twice");
  }

  @Test
  void secondPaymentOfAnOrphanIsRejected() {
    Transfer ann = call("ann 10");
    monitor.crashed(FIRST_CLIENT, false);

    monitor.execute(ann);
    monitor.execute(ann);

    assertViolation("at-most-once", "paid-twice");
  }

  @Test
  void doneBeforeTheServersSyncIsRejected() {
    Transfer ann = call("ann 10");
    Receipt receipt = monitor.execute(ann).orElseThrow();
    monitor.synced(FIRST_CLIENT);

    monitor.done(FIRST_CLIENT, ann, receipt);

    assertViolation("done-means-paid", "done.unsynced");
  }

  @Test
  void receiptOfAnUndonePaymentIsRejected() {
    Transfer ann = call("ann 10");
    Receipt undone = monitor.execute(ann).orElseThrow();
    monitor.crashed(SERVER, false);
    pay(ann);

    monitor.done(FIRST_CLIENT, ann, undone);

    assertViolation("done-means-paid", "done.paid");
  }

  @Test
  void receiptOfAnotherTransferIsRejected() {
    Receipt annReceipt = pay(call("ann 10"));

    monitor.done(FIRST_CLIENT, call("bob 10"), annReceipt);

    assertViolation("done-means-paid", "done.others");
  }

  @Test
  void failingAPaidTransferIsRejected() {
    Transfer ann = call("ann 10 in 5 ms");
    pay(ann);

    monitor.failed(FIRST_CLIENT, ann);

    assertViolation("failed-means-never", "failed-after-paid");
  }

  @Test
  void paymentAfterARefusalWasReportedIsRejected() {
    Transfer ann = call("ann 10 refused");
    assertThat(monitor.execute(ann)).isEmpty();
    monitor.failed(FIRST_CLIENT, ann);
    assertThat(monitor.broken()).isNull();

    monitor.execute(ann);

    assertViolation("failed-means-never", "paid-after-failed");
  }

  @Test
  void transferWithUnknownOutcomeMayStillBePaid() {
    Transfer ann = call("ann 10 in 5 ms");
    nowMicros = 5 * MILLI;

    monitor.unknown(FIRST_CLIENT, ann);
    pay(ann);

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void endingAMicrosecondLateIsRejected() {
    Transfer ann = call("ann 10 in 5 ms");
    nowMicros = 5 * MILLI + 1;

    monitor.unknown(FIRST_CLIENT, ann);

    assertViolation("by-deadline", "ended-late");
  }

  @Test
  void callThatNeverEndsIsRejected() {
    call("ann 10");

    assertViolation("by-deadline", "never-ended");
  }

  @Test
  void missedDeadlineCountsDespiteLaterCrash() {
    call("ann 10 in 5 ms");
    nowMicros = 6 * MILLI;

    monitor.crashed(FIRST_CLIENT, false);

    assertViolation("by-deadline", "never-ended");
  }

  @Test
  void outcomeOfOrphanedCallIsIgnored() {
    Transfer ann = call("ann 10");
    monitor.crashed(FIRST_CLIENT, false);

    monitor.unknown(FIRST_CLIENT, ann);
    monitor.unknown(FIRST_CLIENT, ann);

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void secondCompletionIsRejected() {
    Transfer ann = call("ann 10 in 5 ms");
    monitor.unknown(FIRST_CLIENT, ann);

    monitor.done(FIRST_CLIENT, ann, pay(ann));

    assertViolation("ends-once", "ended-twice");
  }

  @Test
  void paymentOfAnotherAmountIsRejected() {
    call("ann 10");

    monitor.execute(new Transfer("ann", 11));

    assertViolation("nothing-invented", "paid-unasked");
  }

  @Test
  void endingAtAnotherClientIsRejected() {
    monitor.unknown(OTHER, call("ann 10"));

    assertViolation("nothing-invented", "ended-unasked");
  }

  @Test
  void unknownIsRejectedIfDeadlineSuffices() {
    monitor.unknown(FIRST_CLIENT, call("ann 10 in 299 ms"));
    assertThat(monitor.broken()).isNull();

    monitor.unknown(FIRST_CLIENT, call("bob 10 in 300 ms"));

    assertViolation("gets-done", "gave-up.unpaid");
  }

  @Test
  void failureWithoutRefusalIsRejectedIfDeadlineSuffices() {
    monitor.failed(FIRST_CLIENT, call("ann 10"));

    assertViolation("gets-done", "gave-up.unpaid");
  }

  @Test
  void deadlineLeavesTimeForSlowMessagesAndForCallsBeforeIt() {
    monitor = monitor(new Fault.Gray(SERVER, 0, HEAL, 7 * MILLI));

    assertThat(monitor.onCall(FIRST_CLIENT, Wish.of("ann 10"))).isEqualTo(307 * MILLI);
    assertThat(monitor.onCall(FIRST_CLIENT, Wish.of("bob 10"))).isEqualTo(317 * MILLI);
    assertThat(monitor.onCall(OTHER, Wish.of("cy 10"))).isEqualTo(307 * MILLI);
  }

  @Test
  void tableAboveSizeLimitIsRejected() {
    nowMicros = HEAL;
    finish(call("ann 10"));
    store(2_000);
    assertThat(monitor.atEnd()).isNull();

    store(2_001);

    assertViolation("small-table", "table");
  }

  @Test
  void tableIsNotMeasuredIfLastCallOverlapped() {
    nowMicros = HEAL;
    List.of(call("ann 10"), call("bob 10")).forEach(this::finish);

    store(9_000);

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void tableIsNotMeasuredWhereTheLastCallCameTooEarlyOrTooLate() {
    store(9_000);
    finish(call("ann 10"));
    assertThat(monitor.atEnd()).isNull();

    nowMicros =
        HEAL + BankTransferDeadlineRule.GRACE_MICROS - BankTransferDeadlineRule.CLEANUP_MICROS + 1;
    finish(call("bob 10"));

    assertThat(monitor.atEnd()).isNull();
  }

  private BankTransferMonitor monitor(Fault... faults) {
    FaultPlan faultPlan =
        new FaultPlan(
            NetworkModel.calm(1, 1),
            List.of(faults),
            HEAL,
            HEAL + BankTransferDeadlineRule.GRACE_MICROS);
    BankTransferMonitor result =
        new BankTransferMonitor(new Plan(List.of(1, 2), List.of(), faultPlan), storage);
    result.begin(new StubMarks(() -> nowMicros));
    return result;
  }

  private Transfer call(String text) {
    Wish request = Wish.of(text);
    monitor.onCall(FIRST_CLIENT, request);
    return request.transfer();
  }

  private Receipt pay(Transfer transfer) {
    Receipt receipt = monitor.execute(transfer).orElseThrow();
    monitor.synced(SERVER);
    return receipt;
  }

  private void finish(Transfer transfer) {
    monitor.done(FIRST_CLIENT, transfer, pay(transfer));
  }

  private void store(int bytes) {
    storage.asDisk(new DiscardingDisk()).put("k", new Text("x".repeat(bytes - 1)));
  }

  private void assertViolation(String property, String key) {
    Broken violation = Objects.requireNonNull(monitor.atEnd());
    assertThat(violation.property().id()).isEqualTo(property);
    assertThat(violation.says().key()).isEqualTo("broken.transfer." + key);
    assertThat(SentenceRenderer.of("remote", Locale.ENGLISH).render(violation.says()))
        .doesNotContain("broken.", "{");
  }
}
