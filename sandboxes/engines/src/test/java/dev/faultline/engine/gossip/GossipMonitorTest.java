package dev.faultline.engine.gossip;

import static dev.faultline.engine.gossip.GossipNode.TICK_MICROS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Payload;
import dev.faultline.engine.fixture.StubMarks;
import dev.faultline.sim.Broken;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Valid and invalid histories of one key on three nodes.
class GossipMonitorTest {

  private static final NetworkModel LOSSY = new NetworkModel(1, 2, 0.1, 0, 0, 0, 0);
  private static final String NONE = Wish.NOTHING;

  private long nowMicros;
  private GossipMonitor monitor = monitor(LOSSY, GossipTopology.Shape.ALL, "x=1");

  record Text(String text) implements Payload {}

  record Mixed(int number, Optional<String> text, Map<String, List<Long>> map, boolean flag)
      implements Payload {}

  @Test
  void unwrittenValueIsRejected() {
    write(0, "1");

    observe(1, "2");

    assertViolation(monitor.broken(), "validity", 1);
  }

  @Test
  void writeMustBeVisibleImmediately() {
    write(0, "1");
    monitor.onWriteStart(0, Wish.of("delete x"));

    monitor.onWriteEnd(0, Wish.of("delete x"), Optional.of("1"));

    assertViolation(monitor.broken(), "own-writes", 0);
  }

  @Test
  void overwrittenValueIsRejectedAtANodeThatNeverHadIt() {
    write(0, "1");
    observe(1, "1");
    write(1, "2");
    write(1, "3");
    observe(2, "3");

    observe(2, "1");

    assertViolation(monitor.broken(), "never-back", 2);
  }

  @Test
  void winnerOfConcurrentWritesMayChange() {
    write(0, "1");
    write(1, "2");
    write(2, NONE);

    List.of("1", "2", NONE, "1").forEach(value -> observe(2, value));

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void resurrectedValueIsRejected() {
    write(0, "1");
    observe(1, "1");
    write(0, NONE);
    observe(2, "1");
    observe(1, NONE);
    assertThat(monitor.broken()).isNull();

    observe(1, "1");

    assertViolation(monitor.broken(), "no-resurrection", 1);
  }

  @Test
  void valueMayReturnWhereAnotherDeleteCouldHaveHiddenIt() {
    write(0, "1");
    observe(1, "1");
    write(0, NONE);
    write(2, NONE);

    observe(1, NONE);
    observe(1, "1");

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void supersededDeleteMustNotRemoveValue() {
    write(0, NONE);
    write(0, "1");
    observe(1, "1");

    observe(1, NONE);

    assertViolation(monitor.broken(), "never-back", 1);
  }

  @Test
  void valueLostInCrashIsRejected() {
    write(0, "1");
    monitor.crashed(0, false);

    observe(0, NONE);

    assertViolation(monitor.broken(), "remembers", 0);
  }

  @Test
  void interruptedWriteMayBeLostAndReappear() {
    write(0, "1");
    monitor.onWriteStart(0, Wish.of("x=2"));
    monitor.crashed(0, false);

    observe(0, "1");
    write(0, "3");
    observe(0, "2");

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void finalDivergenceIsRejected() {
    write(0, "1");
    observe(2, "1");

    tickAt(299);

    assertThat(monitor.isOver()).isFalse();
    assertViolation(monitor.atEnd(), "converges", 1);
  }

  @Test
  void runEndsAfterStableAgreement() {
    spread("1");
    tickAt(4);
    assertThat(monitor.isOver()).isFalse();

    tickAt(6);

    assertThat(monitor.isOver()).isTrue();
    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void updateMustSpreadIn25TicksWithoutFaults() {
    monitor = monitor(GossipPlanBuilder.RELIABLE, GossipTopology.Shape.ALL, "x=1");
    write(0, "1");
    tickAt(24);
    assertThat(monitor.isOver()).isFalse();

    tickAt(25);

    assertViolation(monitor.atEnd(), "spreads", 2);
  }

  @Test
  void sparseTopologyAllowsMoreTimeButOnlyPeerMessages() {
    monitor = monitor(GossipPlanBuilder.RELIABLE, GossipTopology.Shape.LINE, "x=1");
    write(0, "1");
    tickAt(26);
    monitor.sent(0, 0, 0, 1, new Text(""));
    assertThat(monitor.isOver()).isFalse();

    monitor.sent(0, 0, 0, 2, new Text(""));

    assertViolation(monitor.broken(), "peers-only", 0);
  }

  @Test
  void byteBeyondTheBudgetIsRejected() {
    monitor = monitor(GossipPlanBuilder.RELIABLE, GossipTopology.Shape.ALL, "x=1" + Wish.LARGE);
    send(3, 8 * 2_000 + 4_000 - 32 - 11);
    send(1, 1);
    assertThat(monitor.isOver()).isFalse();

    send(1, 0);

    assertViolation(monitor.atEnd(), "frugal", 0);
  }

  @Test
  void tooManyIdleMessagesAreRejected() {
    monitor = monitor(GossipPlanBuilder.RELIABLE, GossipTopology.Shape.ALL, "x=1" + Wish.LARGE);
    tickAt(11);
    send(3 * 20 * 8, 0);
    assertThat(monitor.isOver()).isFalse();

    send(1, 0);

    assertViolation(monitor.atEnd(), "frugal", 0);
  }

  @Test
  void tooManyIdleBytesAreRejectedEvenWithinTotalBudget() {
    monitor = monitor(GossipPlanBuilder.RELIABLE, GossipTopology.Shape.ALL, "x=1" + Wish.LARGE);
    tickAt(29);
    send(3 * 20, 4_000 - 32);
    assertThat(monitor.isOver()).isFalse();

    send(1, 0);

    assertViolation(monitor.atEnd(), "frugal", 0);
  }

  @Test
  void messageSizeIncludesAllFields() {
    Mixed message = new Mixed(1, Optional.of("abc"), Map.of("k", List.of(1L, 2L)), true);

    assertThat(GossipMessageSize.of(message)).isEqualTo(32 + 8 + 3 + 1 + 16 + 1);
  }

  private GossipMonitor monitor(NetworkModel network, GossipTopology.Shape shape, String command) {
    FaultPlan faults = new FaultPlan(network, List.of(), 1, GossipPlanBuilder.TIMEOUT_MICROS);
    Plan plan =
        new Plan(List.of(3), shape.bounds(1), List.of(new Operation(0, 0, command)), faults);
    GossipMonitor result = new GossipMonitor(plan, new GossipTopology(plan));
    result.begin(new StubMarks(() -> nowMicros));
    return result;
  }

  private void spread(String value) {
    write(0, value);
    observe(1, value);
    observe(2, value);
  }

  private void write(int node, String value) {
    Wish request = new Wish("x", optional(value));
    monitor.onWriteStart(node, request);
    monitor.onWriteEnd(node, request, request.value());
  }

  private void observe(int node, String value) {
    monitor.checkValues(node, _ -> optional(value));
  }

  private void send(int messages, int characters) {
    for (int i = 0; i < messages; i++) {
      monitor.sent(0, 0, 0, 1, new Text("a".repeat(characters)));
    }
  }

  private void tickAt(int tick) {
    nowMicros = tick * TICK_MICROS;
    monitor.onTick();
  }

  private static Optional<String> optional(String value) {
    return value.equals(NONE) ? Optional.empty() : Optional.of(value);
  }

  private static void assertViolation(@Nullable Broken violation, String property, int node) {
    assertThat(Optional.ofNullable(violation).map(it -> it.property().id() + " at " + it.node()))
        .contains(property + " at " + node);
  }
}
