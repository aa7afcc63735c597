package dev.faultline.check.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests the content of a report: the shortest cycle and its statements.
class IsolationReportTest {

  @Test
  void writeCycleListsItsWrites() {
    assertThat(describe("w1(x1) w2(x2) w2(y2) c2 w1(y1) c1", IsolationPhenomenon.G0))
        .isEqualTo(
            """
            T1 wrote x=1; after that version, T2 wrote x=2 (write dependency)
            T2 wrote y=2; after that version, T1 wrote y=1 (write dependency)\
            """);
  }

  @Test
  void dirtyReadListsWriterAndOutcome() {
    assertThat(describe("w1(x1) r2(x1) c2 a1", IsolationPhenomenon.G1A))
        .isEqualTo("T1 wrote x=1\nT2 read x=1\nT1 aborted");
    assertThat(describe("w1(x1) r2(x1) w1(x5) c2 c1", IsolationPhenomenon.G1B))
        .isEqualTo("T1 wrote x=1\nT2 read x=1\nT1 wrote x=5");
    assertThat(describe("w1(x1) r2(P: x1) c2 a1 [P:]", IsolationPhenomenon.G1A))
        .isEqualTo("T1 wrote x=1\nT2 searched P\nT1 aborted");
  }

  @Test
  void ignoresReadsByAbortedTransactions() {
    assertThat(IsolationReport.of(TransactionHistoryParser.read("w1(x1) r2(x1) a1 a2")).findings())
        .isEmpty();
  }

  @Test
  void missedOwnWriteViolatesEveryLevel() {
    IsolationReport report = IsolationReport.of(TransactionHistoryParser.read("w1(x1) r1(x0) c1"));

    assertThat(report.find(IsolationPhenomenon.OWN_WRITE).map(AnomalyFinding::describe))
        .contains("T1 wrote x=1\nT1 read x=0");
    assertThat(IsolationLevel.values()).noneMatch(report::allows);
  }

  @Test
  void circularFlowListsItsReads() {
    assertThat(describe("w1(x1) w2(y2) r1(y2) r2(x1) c1 c2", IsolationPhenomenon.G1C))
        .isEqualTo(
            """
            T2 wrote y=2; T1 read y=2 (read dependency)
            T1 wrote x=1; T2 read x=1 (read dependency)\
            """);
  }

  @Test
  void phantomListsSearchAndWrite() {
    String history = "r1(P: z=unborn) w2(z2) w2(x2) c2 r1(x2) c1 [P: z2]";

    assertThat(describe(history, IsolationPhenomenon.G_SINGLE))
        .isEqualTo(
            """
            T1 searched P; T2 wrote z=2, which that search did not count in (predicate anti-dependency)
            T2 wrote x=2; T1 read x=2 (read dependency)\
            """);
  }

  @Test
  void searchDependsOnLastPredicateChange() {
    String history = "w1(x1) w2(x2) c2 r3(P: x2) r3(y0) c3 w1(y1) c1";

    assertThat(describe(history + " [P: x0]", IsolationPhenomenon.G_SINGLE))
        .isEqualTo(
            """
            T3 read y=0; after that version, T1 wrote y=1 (anti-dependency)
            T1 wrote x=1; T3 searched P and counted that in (predicate read dependency)\
            """);
  }

  @Test
  void writeAffectingOneSearchIsNotAPhantom() {
    String conditions = " [v>5: x=10] [v>0: x0 x=10]";

    assertThat(
            describe(
                "r1(v>5: x0) w2(x=10) c2 r1(v>0: x=10) c1" + conditions, IsolationPhenomenon.PMP))
        .isEmpty();
    assertThat(
            describe(
                "r1(v>0: x0) w2(x=10) c2 r1(v>5: x=10) c1" + conditions, IsolationPhenomenon.PMP))
        .isEmpty();
  }

  @Test
  void repeatableReadAllowsCyclesThatNeedASearch() {
    String history = "r1(x0) r2(P: z=unborn) w1(z1) c1 w2(x2) c2 [P: z1]";

    IsolationReport report = IsolationReport.of(TransactionHistoryParser.read(history));

    assertThat(report.findings())
        .extracting(AnomalyFinding::phenomenon)
        .containsExactly(IsolationPhenomenon.G2);
    assertThat(report.allows(IsolationLevel.REPEATABLE_READ)).isTrue();
  }

  @Test
  void longForkViolatesSnapshotIsolationWithoutGSingle() {
    String history = "w1(x1) c1 w2(y2) c2 r3(x1) r3(y0) c3 r4(x0) r4(y2) c4";

    IsolationReport report = IsolationReport.of(TransactionHistoryParser.read(history));

    assertThat(report.find(IsolationPhenomenon.G_SINGLE)).isEmpty();
    assertThat(report.violations(IsolationLevel.SNAPSHOT_ISOLATION))
        .extracting(AnomalyFinding::phenomenon)
        .containsExactly(IsolationPhenomenon.G_NONADJACENT);
  }

  @Test
  void lostUpdateFollowsTheVersionsOfOneKey() {
    assertThat(describe("r1(x0) w2(x2) c2 w3(x3) c3 w1(x1) c1", IsolationPhenomenon.P4))
        .isEqualTo(
            """
            T1 read x=0; after that version, T2 wrote x=2 (anti-dependency)
            T2 wrote x=2; after that version, T3 wrote x=3 (write dependency)
            T3 wrote x=3; after that version, T1 wrote x=1 (write dependency)\
            """);
  }

  @Test
  void shortCycleIsFoundBesideALongOne() {
    String longOne = "r1(a0) r2(b0) r3(c0) r4(d0) w1(d1) w2(a2) w3(b3) w4(c4) ";
    String shortOne = "r5(e0) r6(f0) w5(f5) w6(e6) ";

    assertThat(describe(longOne + "c1 c2 c3 c4", IsolationPhenomenon.G2).lines()).hasSize(4);
    assertThat(describe(longOne + shortOne + "c1 c2 c3 c4 c5 c6", IsolationPhenomenon.G2).lines())
        .hasSize(2);
  }

  @Test
  void versionOrderOverridesWriteOrder() {
    String history = "w1(x1) w2(x2) w1(y1) w2(y2) c1 c2";

    assertThat(IsolationReport.of(TransactionHistoryParser.read(history)).findings()).isEmpty();
    assertThat(describe(history + " [x2 << x1]", IsolationPhenomenon.G0).lines()).hasSize(2);
  }

  @Test
  void versionOrderIgnoresUninstalledVersions() {
    TransactionHistory history =
        TransactionHistoryParser.read(
            "w1(x1) w1(x5) w2(x2) w3(x3) c1 a2 c3 [x0 << x3 << x1 << x2 << x5]");

    assertThat(IsolationReport.of(history).findings()).isEmpty();
  }

  @Test
  void handlesLongChains() {
    int transactions = 8_000;
    String ring =
        IntStream.range(0, transactions)
            .mapToObj(each ->
                "r%d(k%d=0) w%d(k%d=1) ".formatted(each, each, each, (each + 1) % transactions))
            .collect(Collectors.joining());
    String ends =
        IntStream.range(0, transactions).mapToObj("c%d "::formatted).collect(Collectors.joining());

    assertThat(describe(ring + ends, IsolationPhenomenon.G2).lines()).hasSize(transactions);
  }

  private static String describe(String history, IsolationPhenomenon phenomenon) {
    return IsolationReport.of(TransactionHistoryParser.read(history))
        .find(phenomenon)
        .map(AnomalyFinding::describe)
        .orElse("");
  }
}
