package dev.faultline.sim.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.sim.Fault;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.scheduler.KernelTestCluster.Ping;
import dev.faultline.sim.value.PayloadValues;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SimulationTest {

  private static final NodeId ONE = new NodeId(1);

  private final KernelTestCluster cluster = new KernelTestCluster();

  @Test
  void messageArrivesAfterItsDelay() {
    cluster.onStart(sendFromZero(1)).run(1);

    assertThat(cluster.log()).containsExactly("1000 n1 got Ping(number=0) from n0");
  }

  @Test
  void linkIsFifoUnlessReorderingIsEnabled() {
    cluster.network(NetworkModel.calm(1, 1_000)).onStart(sendFromZero(50)).run(1);
    assertThat(numbers()).isSorted();

    cluster.log().clear();
    cluster.network(new NetworkModel(1, 1_000, 0, 0, 1, 0, 0)).run(1);
    assertThat(numbers()).hasSize(50).isNotEqualTo(numbers().stream().sorted().toList());
  }

  @Test
  void lossAndDuplicationMatchConfiguredRatios() {
    cluster.network(new NetworkModel(1, 10, 0.3, 0, 0, 0, 0)).onStart(sendFromZero(1_000)).run(1);
    assertThat(cluster.log()).hasSizeBetween(640, 760);

    cluster.log().clear();
    cluster.network(new NetworkModel(1, 10, 0, 0.3, 0, 0, 0)).run(1);
    assertThat(cluster.log()).hasSizeBetween(1_240, 1_360);
  }

  @Test
  void healedNetworkLosesNothing() {
    cluster.network(new NetworkModel(1, 10, 1, 0, 0, 0, 0));

    cluster.fault(new Fault.Kill(0, 500)).onStart(sendFromZero(1)).run(1);

    assertThat(cluster.log()).singleElement().asString().startsWith("5000");
  }

  @Test
  void onlyTheHeldMessageIsReordered() {
    cluster.fault(new Fault.Hold("Ping", 0, 1, 1, 5_000)).onStart(sendFromZero(3)).run(1);

    assertThat(numbers()).containsExactly(0, 2, 1);
    assertThat(cluster.log().getLast()).startsWith("6000 ");
  }

  @Test
  void losingTheSecondMessageLosesNoOther() {
    Simulation run = cluster.fault(new Fault.Lose("Ping", 0, 1, 1)).onStart(sendFromZero(3)).run(1);

    assertThat(numbers()).containsExactly(0, 2);
    assertThat(run.faults.armed()).isEqualTo(1);
  }

  @Test
  void cutLinkDropsArrivalsInOneDirection() {
    cluster
        .fault(new Fault.Cut(0, 1, 2_000, 3_000))
        .onStart((node, context) -> {
          for (int at : List.of(0, 999, 1_000, 3_999, 4_000)) {
            context.setTimer(at, new Ping(at));
          }
        })
        .onTimer((tag, context) -> context.send(other(context), tag));

    Simulation run = cluster.run(1);

    assertThat(cluster.received(0, 1)).containsExactly(0, 999, 4_000);
    assertThat(cluster.received(1, 0)).containsExactly(0, 999, 1_000, 3_999, 4_000);
    assertThat(cluster.received(2, 1)).containsExactly(0, 999, 1_000, 3_999, 4_000);
    assertThat(run.faults.armed()).isEqualTo(1);
  }

  @Test
  void cutLinkRecoversOnHealing() {
    cluster
        .fault(new Fault.Cut(0, 1, 0, Long.MAX_VALUE))
        .onStart((node, context) -> {
          context.setTimer(498_999, new Ping(1));
          context.setTimer(499_000, new Ping(2));
        })
        .onTimer((tag, context) -> context.send(other(context), tag));

    cluster.run(1);

    assertThat(cluster.received(0, 1)).containsExactly(2);
  }

  @Test
  void cutWithoutTrafficIsUnarmed() {
    Simulation run =
        cluster.fault(new Fault.Cut(0, 1, 2_000, 3_000)).onStart(sendFromZero(1)).run(1);

    assertThat(cluster.received(0, 1)).containsExactly(0);
    assertThat(run.faults.armed()).isZero();
  }

  @Test
  void grayNodeIsSlowInBothDirectionsAndKeepsTheOrderOfItsLinks() {
    cluster
        .fault(new Fault.Gray(1, 0, 1_500, 4_000))
        .onStart((node, context) -> {
          context.setTimer(1_000, new Ping(1));
          context.setTimer(2_000, new Ping(2));
        })
        .onTimer((tag, context) -> context.send(other(context), tag));

    Simulation run = cluster.run(1);

    assertThat(cluster.log())
        .filteredOn(line -> line.contains("got") && !line.contains("n2"))
        .containsExactlyInAnyOrder(
            "6000 n1 got Ping(number=1) from n0",
            "6000 n1 got Ping(number=2) from n0",
            "6000 n0 got Ping(number=1) from n1",
            "6000 n0 got Ping(number=2) from n1");
    assertThat(run.faults.armed()).isEqualTo(1);
  }

  @Test
  void grayNodeRecoversOnHealing() {
    cluster
        .fault(new Fault.Gray(1, 0, Long.MAX_VALUE, 4_000))
        .onStart((node, context) -> context.setTimer(500_001, new Ping(node)))
        .onTimer((tag, context) -> context.send(other(context), tag));

    Simulation run = cluster.run(1);

    assertThat(cluster.log()).contains("501001 n1 got Ping(number=0) from n0");
    assertThat(run.faults.armed()).isZero();
  }

  @Test
  void grayFaultRejectsNegativeDelay() {
    assertThatThrownBy(() -> new Fault.Gray(1, 0, 1, -1)).hasMessageContaining("-1 us");
  }

  @Test
  void skewAffectsClockAndTimers() {
    cluster
        .fault(new Fault.Skew(1, 500, 250_000))
        .onStart((node, context) -> context.setTimer(10_000, new Ping(node)));

    Simulation run = cluster.run(1);

    assertThat(cluster.log())
        .containsExactly(
            "10500 n1 timer Ping(number=1)",
            "10000 n0 timer Ping(number=0)",
            "10000 n2 timer Ping(number=2)");
    assertThat(run.faults.armed()).isEqualTo(1);
  }

  @Test
  void skewedClockAcceptsHugeButNotNegativeDelays() {
    cluster
        .fault(new Fault.Skew(0, 0, -100))
        .onStart((node, context) -> context.setTimer(Long.MAX_VALUE, new Ping(1)));

    assertThat(cluster.run(1).stop()).isNull();
    assertThat(cluster.log()).isEmpty();

    cluster.onStart((node, context) -> context.setTimer(-1, new Ping(1)));
    assertThat(cluster.run(1).stop()).isNotNull();
    assertThatThrownBy(() -> new Fault.Skew(0, 0, -1_000_000)).hasMessageContaining("-1000000 ppm");
  }

  @Test
  void clockJumpsForItsNodeAlone() {
    cluster
        .fault(new Fault.Jump(1, 5_000, -4_000))
        .onStart((node, context) -> {
          context.setTimer(4_999, new Ping(1));
          context.setTimer(5_000, new Ping(2));
        });

    Simulation run = cluster.run(1);

    assertThat(cluster.log())
        .filteredOn(line -> line.contains("n1"))
        .containsExactly("4999 n1 timer Ping(number=1)", "1000 n1 timer Ping(number=2)");
    assertThat(cluster.log())
        .filteredOn(line -> line.contains("n0"))
        .last()
        .isEqualTo("5000 n0 timer Ping(number=2)");
    assertThat(run.faults.armed()).isEqualTo(1);
  }

  @Test
  void jumpOfUnreadClockIsUnarmed() {
    Simulation run = cluster.fault(new Fault.Jump(1, 5_000, 1)).run(1);

    assertThat(run.faults.armed()).isZero();
  }

  @Test
  void faultWhoseTriggerIsNeverReachedStaysUnarmed() {
    Simulation run = cluster.fault(new Fault.Lose("Ping", 0, 1, 7)).onStart(sendFromZero(3)).run(1);

    assertThat(numbers()).containsExactly(0, 1, 2);
    assertThat(run.faults.armed()).isZero();
  }

  @Test
  void crashedNodeIsANewObjectWithoutItsTimersAndUnsyncedWrites() {
    cluster
        .fault(new Fault.Crash(1, 2_000, 1_000))
        .onStart((node, context) -> {
          if (node == 1) {
            cluster.append(context, "reads " + read(context, "synced") + read(context, "lost"));
            context.disk().put("synced", new Ping(1));
            context.disk().sync();
            context.setTimer(4_000, new Ping(2));
          }
        })
        .onMessage((message, context) -> context.disk().put("lost", message));

    cluster.run(1);

    assertThat(cluster.incarnations()).isEqualTo(4);
    assertThat(cluster.log())
        .containsExactly(
            "0 n1 reads nonenone",
            "3000 n1 reads Ping(number=1)none",
            "7000 n1 timer Ping(number=2)");
  }

  @Test
  void messageToANodeThatIsDownIsLost() {
    cluster.fault(new Fault.Crash(1, 500, 3_000)).onStart(sendFromZero(1)).run(1);

    assertThat(cluster.log()).isEmpty();
  }

  @Test
  void killedNodeRestartsOnHealing() {
    cluster
        .fault(new Fault.Kill(1, 500))
        .onStart((node, context) -> cluster.append(context, "starts"))
        .run(1);

    assertThat(cluster.log())
        .containsExactly("0 n0 starts", "0 n1 starts", "0 n2 starts", "500000 n1 starts");
  }

  @Test
  void writeSurvivesCrashAfterSyncButNotBefore() {
    assertThat(valueAfterCrash(1, Fault.Moment.BEFORE, 2)).isEqualTo("none");
    assertThat(valueAfterCrash(1, Fault.Moment.AFTER, 2)).isEqualTo("Ping(number=5)");
    assertThat(valueAfterCrash(0, Fault.Moment.BEFORE, 2)).isEqualTo("none");
  }

  @Test
  void unsyncedWriteSurvivesOneCrashInFour() {
    long kept =
        java.util.stream.LongStream.range(0, 400)
            .filter(seed -> !valueAfterCrash(0, Fault.Moment.AFTER, seed).equals("none"))
            .count();

    assertThat(kept).isBetween(70L, 130L);
  }

  @Test
  void sameSeedGivesTheSameDigestRecordedOrNot() {
    cluster.network(new NetworkModel(1, 900, 0.2, 0.2, 0.2, 0.2, 9_000)).onStart(sendFromZero(40));

    long digest = cluster.run(5, true).digest();

    assertThat(cluster.run(5, false).digest()).isEqualTo(digest);
    assertThat(cluster.run(6, false).digest()).isNotEqualTo(digest);
  }

  @Test
  void extraMessageDoesNotAffectOtherLinks() {
    cluster.network(NetworkModel.calm(1, 100_000)).onStart(sendFromZero(5)).run(1);
    List<String> alone = List.copyOf(cluster.log());

    cluster.log().clear();
    cluster
        .onStart((node, context) -> {
          if (node == 0) {
            context.send(new NodeId(2), new Ping(99));
          }
          sendFromZero(5).accept(node, context);
        })
        .run(1);

    assertThat(cluster.log().stream().filter(line -> line.contains(" n1 ")).toList())
        .isEqualTo(alone);
  }

  private String valueAfterCrash(int ioStep, Fault.Moment moment, long seed) {
    KernelTestCluster fresh = new KernelTestCluster();
    fresh
        .fault(new Fault.CrashAtIo(1, ioStep, moment, 1_000))
        .onStart((node, context) -> {
          if (node == 1 && context.nowMicros() > 0) {
            fresh.log().add(read(context, "key"));
          } else if (node == 1) {
            context.disk().put("key", new Ping(5));
            context.disk().sync();
          }
        })
        .run(seed);
    return fresh.log().getFirst();
  }

  private java.util.function.BiConsumer<Integer, Context> sendFromZero(int count) {
    return (node, context) -> {
      for (int i = 0; node == 0 && i < count; i++) {
        context.send(ONE, new Ping(i));
      }
    };
  }

  private List<Integer> numbers() {
    return cluster.log().stream()
        .map(line -> Integer.valueOf(line.replaceAll(".*number=(\\d+).*", "$1")))
        .toList();
  }

  private static String read(Context context, String key) {
    return Optional.ofNullable(context.disk().get(key).orElse(null))
        .map(PayloadValues::render)
        .orElse("none");
  }

  /// Node 0 for node 1, and node 1 for the others.
  private static NodeId other(Context context) {
    return new NodeId(context.self().index() == 1 ? 0 : 1);
  }
}
