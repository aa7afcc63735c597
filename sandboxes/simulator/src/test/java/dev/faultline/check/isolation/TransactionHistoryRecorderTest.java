package dev.faultline.check.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Records the responses of real databases, as given in the Hermitage scripts.
class TransactionHistoryRecorderTest {

  @Test
  void rowInsertedBetweenSearchesIsAPhantom() {
    TransactionHistoryRecorder recorder =
        rows().search(1, "v%3=0").write(2, "3", "30").commit(2).search(1, "v%3=0", row("3", "30"));

    IsolationReport report = IsolationReport.of(recorder.commit(1).history());

    assertThat(report.find(IsolationPhenomenon.PMP).map(AnomalyFinding::describe))
        .contains("T1 searched v%3=0\nT2 wrote 3=30\nT1 searched v%3=0");
    assertThat(report.allows(IsolationLevel.READ_COMMITTED)).isTrue();
    assertThat(report.allows(IsolationLevel.SNAPSHOT_ISOLATION)).isFalse();
  }

  @Test
  void writeSkewThroughSearchesIsFound() {
    TransactionHistoryRecorder recorder =
        rows()
            .search(1, "v%3=0")
            .search(2, "v%3=0")
            .write(1, "3", "30")
            .write(2, "4", "42")
            .commit(1)
            .commit(2);

    assertThat(IsolationReport.of(recorder.history()).findings())
        .extracting(AnomalyFinding::phenomenon)
        .containsExactly(IsolationPhenomenon.G2);
  }

  @Test
  void infersVersionFromSearchResult() {
    TransactionHistoryRecorder recorder =
        rows().write(1, "1", "12").search(2, "v%5=0", row("2", "20")).commit(1).commit(2);

    assertThat(recorder.history().statements())
        .extracting(TransactionOperation::toString)
        .containsExactly("w1(1=12)", "r2(v%5=0: 2=20 1=12)", "r2(2=20)", "c1", "c2");
  }

  @Test
  void searchSeesItsOwnWriteAndNotThatOfAnOpenTransaction() {
    TransactionHistoryRecorder recorder =
        rows().write(1, "1", "11").search(1, "v%3=0").search(2, "v%3=0");

    assertThat(recorder.abort(1).commit(2).history().statements())
        .extracting(TransactionOperation::toString)
        .contains("r1(v%3=0: 1=11 2=20)", "r2(v%3=0: 1=10 2=20)");
  }

  @Test
  void deleteThatWaitedMissesARow() {
    TransactionHistoryRecorder recorder =
        rows()
            .condition("v=20", (_, value) -> value.equals("20"))
            .write(1, "1", "20")
            .write(1, "2", "30")
            .commit(1)
            .search(2, "v=20")
            .search(2, "v=20", row("1", "20"))
            .commit(2);

    assertThat(IsolationReport.of(recorder.history()).findings())
        .extracting(AnomalyFinding::phenomenon)
        .contains(IsolationPhenomenon.PMP, IsolationPhenomenon.G_SINGLE);
  }

  @Test
  void neverInfersAbortedOrOverwrittenVersions() {
    TransactionHistoryRecorder aborted = rows().write(1, "1", "12").abort(1);
    TransactionHistoryRecorder overwritten =
        rows().write(1, "1", "12").write(1, "1", "15").commit(1);

    for (TransactionHistoryRecorder recorder : List.of(aborted, overwritten)) {
      recorder.search(2, "v%5=0", row("2", "20")).commit(2);
      assertThatIllegalArgumentException()
          .isThrownBy(recorder::history)
          .withMessageStartingWith("T2 searched v%5=0 and did not find 1,");
    }
  }

  @Test
  void omitsAmbiguousVersion() {
    TransactionHistoryRecorder recorder =
        rows().write(1, "1", "30").commit(1).write(2, "1", "11").commit(2).search(3, "v%3=0");

    assertThat(recorder.commit(3).history().statements())
        .anyMatch(statement -> statement.toString().equals("r3(v%3=0: 2=20)"));
  }

  @Test
  void deletedRowIsNotFound() {
    TransactionHistoryRecorder recorder =
        rows().delete(1, "2").search(1, "v%5=0", row("1", "10")).commit(1);

    assertThat(recorder.history().statements())
        .extracting(TransactionOperation::toString)
        .contains("r1(v%5=0: 1=10 2=deleted1)");
    assertThat(IsolationReport.of(recorder.history()).findings()).isEmpty();
  }

  @Test
  void rejectsImpossibleSearchResult() {
    TransactionHistoryRecorder recorder = rows().search(1, "v%5=0", row("1", "10")).commit(1);

    assertThatIllegalArgumentException()
        .isThrownBy(recorder::history)
        .withMessage(
            "T1 searched v%5=0 and did not find 2, though it matched all along:"
                + " check what was recorded");
  }

  @Test
  void unknownConditionIsRefused() {
    TransactionHistoryRecorder recorder = rows().search(1, "v=1").commit(1);

    assertThatIllegalArgumentException()
        .isThrownBy(recorder::history)
        .withMessage("condition 'v=1' is unknown: say first what it matches");
  }

  @Test
  void sizeIsTheIndexOfTheNextStatement() {
    assertThat(rows().search(1, "v%5=0", row("1", "10"), row("2", "20")).size()).isEqualTo(3);
  }

  private static TransactionHistoryRecorder rows() {
    return new TransactionHistoryRecorder()
        .addInitial("1", "10")
        .addInitial("2", "20")
        .condition("v%3=0", (_, value) -> Integer.parseInt(value) % 3 == 0)
        .condition("v%5=0", (_, value) -> Integer.parseInt(value) % 5 == 0);
  }

  private static KeyVersion row(String key, String value) {
    return new KeyVersion(key, value);
  }
}
