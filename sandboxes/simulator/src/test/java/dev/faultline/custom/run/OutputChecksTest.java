package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;

import api.CheckedStore.Applied;
import dev.faultline.api.NodeId;
import dev.faultline.custom.spec.Nodes;
import org.junit.jupiter.api.Test;

class OutputChecksTest {
  private final CheckHarness run =
      new CheckHarness(exercise -> {
        Nodes servers = exercise.learnerNodes("server", 2);
        exercise.agreement("p", servers, Applied.class, Applied::index);
        exercise.increasing("p", servers, Applied.class, Applied::index);
      });

  @Test
  void gapsReplaysAfterARestartAndOtherKindsOfNodeAreAllowed() {
    emit(0, 0, new Applied(1, "a"));
    emit(0, 0, new Applied(5, "b"));
    emit(1, 0, new Applied(1, "a"));
    emit(0, 1, new Applied(1, "a"));
    emit(2, 0, new Applied(1, "c"));

    assertThat(run.finish()).isEqualTo("passed");
  }

  @Test
  void differentOutputsForOneKeyDisagree() {
    emit(0, 0, new Applied(1, "a"));
    emit(1, 1, new Applied(1, "b"));

    assertThat(run.finish()).startsWith("Disagreement");
  }

  @Test
  void positionMustNotRepeat() {
    emit(0, 0, new Applied(1, "a"));
    emit(0, 0, new Applied(1, "a"));

    assertThat(run.finish()).startsWith("Repeated or out-of-order output");
  }

  private void emit(int node, int incarnation, Applied output) {
    run.add(new HistoryEvent<>(output, new NodeId(node), 0, 0, incarnation, null, false));
  }
}
