package dev.faultline.sim.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.NodeId;
import dev.faultline.sim.Fault;
import dev.faultline.sim.scheduler.KernelTestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The message indices of a [PlanBuilder] select the intended messages in a real run.
class MessageIndexTest {

  private final PlanBuilder builder = new PlanBuilder(List.of(3), KernelTestCluster.STEADY);

  @Test
  void consecutiveIndicesLoseConsecutiveMessages() {
    builder.lose("Ping", 0, 1, 0, 1, 2);

    assertThat(receivedOfSixPings()).containsExactly(3, 4, 5);
  }

  @Test
  void lossesAndDelaysShareOneNumberingInAnyOrder() {
    builder.lose("Ping", 0, 1, 3).delay("Ping", 0, 1, 0, 9_000).lose("Ping", 0, 1, 4, 1);

    assertThat(receivedOfSixPings()).containsExactly(2, 5, 0);
  }

  @Test
  void sortingTheFaultsDoesNotChangeTheRun() {
    builder.delay("Ping", 0, 1, 0, 9_000).lose("Ping", 0, 1, 1, 4, 3).sortMessageFaults();

    assertThat(receivedOfSixPings()).containsExactly(2, 5, 0);
    assertThat(faults()).startsWith(new Fault.Lose("Ping", 0, 1, 4));
  }

  @Test
  void aRepeatedIndexLosesTheNextUnaffectedMessage() {
    builder.lose("Ping", 0, 1, 0, 0, 1, 4);

    assertThat(receivedOfSixPings()).containsExactly(3, 5);
  }

  @Test
  void aRawFaultSkipsAffectedMessagesAndDoesNotShiftLaterIndices() {
    builder.lose("Ping", 0, 1, 0).fault(new Fault.Lose("Ping", 0, 1, 1)).lose("Ping", 0, 1, 4);

    assertThat(receivedOfSixPings()).containsExactly(1, 3, 5);
  }

  private List<Fault> faults() {
    return builder.build(0, 1).faults().faults();
  }

  private List<Integer> receivedOfSixPings() {
    KernelTestCluster cluster = new KernelTestCluster();
    faults().forEach(cluster::fault);
    cluster.onStart((node, context) -> {
      for (int i = 0; node == 0 && i < 6; i++) {
        context.send(new NodeId(1), new KernelTestCluster.Ping(i));
      }
    });
    cluster.run(1);
    return cluster.received(0, 1);
  }
}
