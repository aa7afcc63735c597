package dev.faultline.check.isolation;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.check.isolation.TransactionOperation.Commit;
import dev.faultline.check.isolation.TransactionOperation.Search;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An invalid history is rejected with a message that gives the location and the fix.
class TransactionHistoryTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          r1(x7) c1                      | statement 0: T1 read x=7, but nobody had written x=7: put its write before, or name it among the given versions
          r1(x2) w2(x2) c1 c2            | statement 0: T1 read x=2, but nobody had written x=2: put its write before, or name it among the given versions
          r1(x=unborn) r1(x0) c1         | statement 0: T1 read x=unborn, but nobody had written x=unborn: put its write before, or name it among the given versions
          w1(x1) c1 w1(x2)               | statement 2: T1 wrote x=2, but T1 committed at statement 1: move it before, or give it a new transaction
          w1(x1) a1 c1                   | statement 2: T1 committed, but T1 aborted at statement 1: move it before, or give it a new transaction
          w1(x1) w2(x1) c1 c2            | statement 1: T2 wrote x=1, but T1 wrote x=1 before: give each version of x a name of its own
          r1(x0) w1(x0) c1               | statement 1: T1 wrote x=0, but it was there from the start: give each version of x a name of its own
          w1(x=unborn) c1                | statement 0: T1 wrote x=unborn, but it was there from the start: give each version of x a name of its own
          w1(x1) w2(x2) c2               | T1 has no end: add its commit, or its abort if it was still open
          r1(P: x0 x0) c1 [P:]           | statement 0: T1 searched P, but saw two versions of x: leave one
          r1(P: x0) c1                   | statement 0: T1 searched P, which is not a condition of the history: add it to the conditions
          r1(P: x0) c1 [P: x3]           | condition 'P' matches x=3, which nobody wrote: leave it out
          r1(P: x0) c1 [P: x0] [P:]      | condition 'P' is there twice: leave one
          w1(x1) w2(x2) c1 c2 [x2]       | version order of x lacks x=1, whose writer committed: add it
          w1(x1) c1 [x1 << x1]           | version order of x has x=1 twice: leave one
          w1(x1) c1 [x1 << y1]           | version order of x has y=1, which is none of its versions
          w1(x1) c1 [x1 << x0]           | version order of x has x=0, which was there first: put it first
          w1(x1) c1 [x1] [x1]            | version order of x is the second one: leave one
          """)
  void rejectsInvalidHistory(String history, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TransactionHistoryParser.read(history))
        .withMessage(message);
  }

  @Test
  void longHistoryIsRefused() {
    List<TransactionOperation> statements =
        Collections.nCopies(TransactionHistory.MAX_STATEMENTS + 1, new Search(1, "P", List.of()));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new TransactionHistory(List.of(), statements, List.of(), List.of()))
        .withMessage(
            "history of 50001 statements, at most 50000: check a shorter run, or fewer clients");
  }

  @Test
  void keyIsGivenOnce() {
    List<KeyVersion> given = List.of(new KeyVersion("x", "1"), new KeyVersion("x", "2"));

    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new TransactionHistory(given, List.of(new Commit(1)), List.of(), List.of()))
        .withMessageStartingWith("given version x=2: give each key at most one version");
  }
}
