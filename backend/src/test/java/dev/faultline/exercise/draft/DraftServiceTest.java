package dev.faultline.exercise.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.storage.TestDatabase;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class DraftServiceTest {

  private static final UUID ANN = new UUID(0, 1);
  private static final UUID BEN = new UUID(0, 2);
  private static final String ACCEPTOR = "paxos/acceptor";
  private static final String SOLUTION =
      "class MyAcceptor {\n" + "  int promised;\n".repeat(20) + "}";

  private final Hand clock = new Hand();

  TestDatabase database() {
    return TestDatabase.H2;
  }

  @Test
  void latestDraftOfEachVisitorAndExerciseStands() {
    DraftService drafts = drafts();
    write(drafts, "first", "a-1");
    write(drafts, "接受者 \uD83D\uDE80", "a-2");
    drafts.write(ANN, "paxos/proposer", "other exercise", DraftVersion.of("a-1"), List.of());
    drafts.write(BEN, ACCEPTOR, "other visitor", DraftVersion.of("b-1"), List.of());

    assertThat(standing(drafts)).isEqualTo("接受者 \uD83D\uDE80");
    assertThat(drafts.standing(ANN, "paxos/proposer"))
        .hasValueSatisfying(draft -> assertThat(draft.text().source()).isEqualTo("other exercise"));
    assertThat(drafts.standing(BEN, "paxos/proposer")).isEmpty();
  }

  @Test
  void tabThatIsBehindReplacesNothingAndItsTextIsKept() {
    DraftService drafts = drafts();
    write(drafts, "class MyAcceptor {}", "a-1");
    write(drafts, SOLUTION, "b-1", "a-1");

    DraftText now = write(drafts, "class MyAcceptor {} // a word", "a-2");

    assertThat(now.source()).isEqualTo(SOLUTION);
    assertThat(standing(drafts)).isEqualTo(SOLUTION);
    assertThat(earlier(drafts)).contains("class MyAcceptor {} // a word");
  }

  @Test
  void tabOfTheFirstReleaseReplacesAndWhatItReplacedIsKept() {
    DraftService drafts = drafts();
    write(drafts, SOLUTION, "a-1");

    drafts.writeUnnamed(ANN, ACCEPTOR, SOLUTION + "//");
    drafts.writeUnnamed(ANN, ACCEPTOR, SOLUTION + "// one");
    drafts.writeUnnamed(ANN, ACCEPTOR, "// two");

    assertThat(standing(drafts)).isEqualTo("// two");
    assertThat(earlier(drafts)).containsExactlyInAnyOrder(SOLUTION, SOLUTION + "// one");
  }

  @Test
  void lateRequestOfTheSameTabChangesNothing() {
    DraftService drafts = drafts();
    write(drafts, "a", "a-1");
    write(drafts, "abc", "a-3");

    write(drafts, "ab", "a-2");

    assertThat(standing(drafts)).isEqualTo("abc");
    assertThat(earlier(drafts)).isEmpty();
  }

  /// A page that closes does not hear that its last text arrived, and sends it again when it is
  /// opened; a phone may have gone on from there.
  @Test
  void textThatAnotherCameOfIsNotBehind() {
    DraftService drafts = drafts();
    write(drafts, "on the laptop", "a-5");
    write(drafts, "on the laptop, and the phone", "b-1", "a-5");

    DraftText now = write(drafts, "on the laptop", "a-5");

    assertThat(now.source()).isEqualTo("on the laptop, and the phone");
    assertThat(earlier(drafts)).isEmpty();
  }

  @Test
  void ofOneSittingTheTextsThatAreMissedAreKept() {
    DraftService drafts = drafts();
    for (int edit = 1; edit <= 100; edit++) {
      clock.pass(Duration.ofSeconds(5));
      write(drafts, "x".repeat(edit), "a-" + edit);
    }
    assertThat(earlier(drafts)).isEmpty();

    write(drafts, "", "a-101");
    clock.pass(Duration.ofSeconds(5));
    write(drafts, "begun anew", "a-102");
    clock.pass(Duration.ofMinutes(6));
    write(drafts, "begun anew, later", "a-103");

    assertThat(earlier(drafts)).containsExactly("begun anew", "x".repeat(100));
  }

  @Test
  void sittingWithoutBreakLeavesATextEveryTenMinutes() {
    DraftService drafts = drafts();

    for (int minute = 1; minute <= 45; minute++) {
      clock.pass(Duration.ofMinutes(1));
      write(drafts, "x".repeat(minute), "a-" + minute);
    }

    assertThat(earlier(drafts)).extracting(String::length).containsExactly(44, 33, 22, 11);
  }

  @Test
  void textIsKeptOnceAndSaysThatItWasHandedIn() {
    DraftService drafts = drafts();
    write(drafts, SOLUTION, "a-1");
    drafts.handedIn(ANN, ACCEPTOR, SOLUTION);
    write(drafts, "other", "a-2");
    write(drafts, SOLUTION, "a-3");
    write(drafts, "", "a-4");

    assertThat(drafts.earlier(ANN, ACCEPTOR))
        .singleElement()
        .satisfies(earlier -> {
          assertThat(earlier.handedIn()).isTrue();
          assertThat(earlier.text().source()).isEqualTo(SOLUTION);
        });
  }

  @Test
  void sittingsOutliveTheMomentsWithinThem() {
    DraftService drafts = drafts();
    write(drafts, "// the first day", "a-1");
    clock.pass(Duration.ofDays(1));
    for (int edit = 1; edit <= 2 * DraftHistoryPruner.MAX; edit++) {
      clock.pass(Duration.ofMinutes(1));
      write(drafts, "// " + edit + SOLUTION.repeat(edit % 2), "b-" + edit, "a-1");
    }

    assertThat(earlier(drafts))
        .contains("// the first day")
        .hasSizeLessThanOrEqualTo(DraftHistoryPruner.MAX);
  }

  /// As when a phone's visitor becomes the laptop's.
  @Test
  void ofTwoVisitorsWhoBecomeOneNoTextIsLost() {
    JdbcClient jdbc = database().empty();
    DraftService drafts =
        new DraftService(new DraftTable(jdbc), new DraftHistoryTable(jdbc), clock);
    write(drafts, "by Ann", "a-1");
    drafts.handedIn(ANN, ACCEPTOR, "handed in by Ann");
    clock.pass(Duration.ofMinutes(1));
    drafts.write(BEN, ACCEPTOR, "by Ben", DraftVersion.of("b-1"), List.of());

    new DraftRecords(jdbc, drafts).move(BEN, ANN);

    assertThat(standing(drafts)).isEqualTo("by Ben");
    assertThat(earlier(drafts)).containsExactlyInAnyOrder("by Ann", "handed in by Ann");
    assertThat(drafts.standing(BEN, ACCEPTOR)).isEmpty();
  }

  /// Each writer has seen what it says, or loses; nobody's text is nowhere.
  @Test
  void noTextIsLostWhenManyTabsWriteAtOnce() {
    DraftService drafts = drafts();
    List<String> texts = IntStream.range(0, 4).mapToObj(tab -> "// by tab " + tab).toList();

    IntStream.range(0, 4)
        .parallel()
        .forEach(tab -> write(drafts, texts.get(tab), "tab" + tab + "-1"));

    assertThat(earlier(drafts)).doesNotContain(standing(drafts)).hasSize(3);
    assertThat(texts).contains(standing(drafts)).containsAll(earlier(drafts));
  }

  private DraftService drafts() {
    JdbcClient jdbc = database().empty();
    return new DraftService(new DraftTable(jdbc), new DraftHistoryTable(jdbc), clock);
  }

  private static DraftText write(
      DraftService drafts, String source, String version, String... seen) {
    List<DraftVersion> known = List.of(seen).stream().map(DraftVersion::of).toList();
    return drafts.write(ANN, ACCEPTOR, source, DraftVersion.of(version), known).text();
  }

  private static String standing(DraftService drafts) {
    return drafts.standing(ANN, ACCEPTOR).orElseThrow().text().source();
  }

  private static List<String> earlier(DraftService drafts) {
    return drafts.earlier(ANN, ACCEPTOR).stream().map(earlier -> earlier.text().source()).toList();
  }

  /// A clock that a test moves.
  private static final class Hand extends Clock {

    private Instant now = Instant.parse("2026-01-01T08:00:00Z");

    void pass(Duration time) {
      now = now.plus(time);
    }

    @Override
    public Instant instant() {
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }
}
