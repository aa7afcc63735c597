package dev.faultline.check.isolation;

import static dev.faultline.check.isolation.IsolationLevel.READ_COMMITTED;
import static dev.faultline.check.isolation.IsolationLevel.READ_UNCOMMITTED;
import static dev.faultline.check.isolation.IsolationLevel.REPEATABLE_READ;
import static dev.faultline.check.isolation.IsolationLevel.SNAPSHOT_ISOLATION;
import static dev.faultline.check.isolation.IsolationPhenomenon.G0;
import static dev.faultline.check.isolation.IsolationPhenomenon.G1A;
import static dev.faultline.check.isolation.IsolationPhenomenon.G1B;
import static dev.faultline.check.isolation.IsolationPhenomenon.G1C;
import static dev.faultline.check.isolation.IsolationPhenomenon.G2;
import static dev.faultline.check.isolation.IsolationPhenomenon.G2_ITEM;
import static dev.faultline.check.isolation.IsolationPhenomenon.G_NONADJACENT;
import static dev.faultline.check.isolation.IsolationPhenomenon.G_SINGLE;
import static dev.faultline.check.isolation.IsolationPhenomenon.OTV;
import static dev.faultline.check.isolation.IsolationPhenomenon.P4;
import static dev.faultline.check.isolation.IsolationPhenomenon.PMP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The cases of github.com/ept/hermitage, with x and y for its rows 1 and 2: first a history with
/// the anomaly, then one from a database that prevents it.
class HermitageTest {

  @Test
  void writeCycle() {
    assertThat(phenomena("w1(x=11) w2(x=12) w2(y=22) c2 w1(y=21) c1")).containsExactly(G0, G1C);
    assertThat(levels("w1(x=11) w2(x=12) w2(y=22) c2 w1(y=21) c1")).isEmpty();

    assertThat(phenomena("w1(x=11) w1(y=21) c1 w2(x=12) w2(y=22) c2")).isEmpty();
  }

  @Test
  void abortedRead() {
    assertThat(phenomena("w1(x=101) r2(x=101) a1 r2(x0) c2")).containsExactly(G1A);
    assertThat(levels("w1(x=101) r2(x=101) a1 r2(x0) c2")).containsExactly(READ_UNCOMMITTED);

    assertThat(phenomena("w1(x=101) r2(x0) a1 r2(x0) c2")).isEmpty();
  }

  @Test
  void intermediateRead() {
    assertThat(phenomena("w1(x=101) r2(x=101) w1(x=11) c1 r2(x=11) c2")).containsExactly(G1B);

    assertThat(phenomena("w1(x=101) r2(x0) w1(x=11) c1 r2(x0) c2")).isEmpty();
  }

  @Test
  void circularInformationFlow() {
    assertThat(phenomena("w1(x=11) w2(y=22) r1(y=22) r2(x=11) c1 c2")).containsExactly(G1C);

    assertThat(levels("w1(x=11) w2(y=22) r1(y0) r2(x0) c1 c2"))
        .containsExactly(READ_UNCOMMITTED, READ_COMMITTED, SNAPSHOT_ISOLATION);
  }

  @Test
  void observedTransactionVanishes() {
    String start = "w1(x=11) w1(y=19) w2(x=12) c1 ";

    assertThat(phenomena(start + "r3(x=12) r3(y=19) w2(y=18) r3(x=12) r3(y=18) c2 c3"))
        .containsExactly(OTV, G_SINGLE, G_NONADJACENT, G2_ITEM, G2);

    assertThat(phenomena(start + "r3(x=11) w2(y=18) r3(y=19) c2 r3(y=18) r3(x=12) c3"))
        .containsExactly(G_SINGLE, G_NONADJACENT, G2_ITEM, G2);
  }

  @Test
  void predicateManyPreceders() {
    String thirty = " [v=30: z=30] [v%3=0: z=30]";

    assertThat(phenomena("r1(v=30: z=unborn) w2(z=30) c2 r1(v%3=0: z=30) r1(z=30) c1" + thirty))
        .containsExactly(PMP, G_SINGLE, G_NONADJACENT, G2);
    assertThat(levels("r1(v=30: z=unborn) w2(z=30) c2 r1(v%3=0: z=30) r1(z=30) c1" + thirty))
        .containsExactly(READ_UNCOMMITTED, READ_COMMITTED, REPEATABLE_READ);

    assertThat(phenomena("r1(v=30: z=unborn) w2(z=30) c2 r1(v%3=0: z=unborn) c1" + thirty))
        .isEmpty();
  }

  @Test
  void predicateManyPrecedersOfWrites() {
    String twenty = " [v=20: x=20 y0]";

    assertThat(phenomena("w1(x=20) w1(y=30) c1 r2(v=20: x0 y=30) r2(v=20: x=20 y=30) c2" + twenty))
        .contains(PMP, G_SINGLE);

    assertThat(phenomena("w1(x=20) w1(y=30) r2(v=20: x0 y0) c1 a2" + twenty)).isEmpty();
  }

  @Test
  void lostUpdate() {
    assertThat(phenomena("r1(x0) r2(x0) w1(x=11) c1 w2(x=12) c2"))
        .containsExactly(P4, G_SINGLE, G_NONADJACENT, G2_ITEM, G2);

    assertThat(phenomena("r1(x0) r2(x0) w1(x=11) c1 w2(x=12) a2")).isEmpty();
  }

  @Test
  void readSkew() {
    String start = "r1(x0) r2(x0) r2(y0) w2(x=12) w2(y=18) c2 ";

    assertThat(phenomena(start + "r1(y=18) c1"))
        .containsExactly(G_SINGLE, G_NONADJACENT, G2_ITEM, G2);
    assertThat(levels(start + "r1(y=18) c1")).containsExactly(READ_UNCOMMITTED, READ_COMMITTED);

    assertThat(phenomena(start + "r1(y0) c1")).isEmpty();
  }

  @Test
  void readSkewThroughPredicates() {
    String conditions = " [v%5=0: x0 y0] [v%3=0: x=12]";
    String start = "r1(v%5=0: x0 y0) w2(x=12) c2 ";

    assertThat(phenomena(start + "r1(v%3=0: x=12 y0) c1" + conditions))
        .containsExactly(G_SINGLE, G_NONADJACENT, G2);

    assertThat(phenomena(start + "r1(v%3=0: x0 y0) c1" + conditions)).isEmpty();
  }

  @Test
  void readSkewThroughAPredicateOfAWrite() {
    String start = "r1(x0) w2(x=12) w2(y=18) c2 ";

    assertThat(phenomena(start + "r1(v=20: x=12 y=18) r1(y0) c1 [v=20: y0]"))
        .contains(G_SINGLE)
        .doesNotContain(PMP);

    assertThat(phenomena(start + "r1(v=20: x0 y0) a1 [v=20: y0]")).isEmpty();
  }

  @Test
  void writeSkew() {
    String start = "r1(x0) r1(y0) r2(x0) r2(y0) w1(x=11) w2(y=21) c1 ";

    assertThat(phenomena(start + "c2")).containsExactly(G2_ITEM, G2);
    assertThat(levels(start + "c2"))
        .containsExactly(READ_UNCOMMITTED, READ_COMMITTED, SNAPSHOT_ISOLATION);

    assertThat(phenomena(start + "a2")).isEmpty();
  }

  @Test
  void writeSkewThroughPredicates() {
    String start =
        "r1(v%3=0: z=unborn u=unborn) r2(v%3=0: z=unborn u=unborn) w1(z=30) w2(u=42) c1 ";

    assertThat(phenomena(start + "c2 [v%3=0: z=30 u=42]")).containsExactly(G2);
    assertThat(levels(start + "c2 [v%3=0: z=30 u=42]"))
        .containsExactly(READ_UNCOMMITTED, READ_COMMITTED, SNAPSHOT_ISOLATION, REPEATABLE_READ);

    assertThat(phenomena(start + "a2 [v%3=0: z=30 u=42]")).isEmpty();
  }

  @Test
  void readOnlyTransactionSeesWriteSkew() {
    String start = "r1(x0) r1(y0) w2(y=25) c2 r3(x0) r3(y=25) c3 w1(x=5) ";

    assertThat(phenomena(start + "c1")).containsExactly(G2_ITEM, G2);

    assertThat(phenomena(start + "a1")).isEmpty();
  }

  private static List<IsolationPhenomenon> phenomena(String history) {
    return IsolationReport.of(TransactionHistoryParser.read(history)).findings().stream()
        .map(AnomalyFinding::phenomenon)
        .toList();
  }

  private static List<IsolationLevel> levels(String history) {
    IsolationReport report = IsolationReport.of(TransactionHistoryParser.read(history));
    return Arrays.stream(IsolationLevel.values()).filter(report::allows).toList();
  }
}
