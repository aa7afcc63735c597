package dev.faultline.server.course;

import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.grade.AssignmentGrade;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Undoing moves gives every learner the records that they would have without them. Two assignments
/// get the same submissions, and only one gets the moves.
@Tag("integration")
class TeamUndoPropertyTest {
  private static final int SEEDS = Boolean.getBoolean("faultline.full") ? 20 : 2;
  private static final int ACTIONS = 12;
  private static final String TRANSFER = "rpc/transfer";

  @Test
  void undoingMovesRestoresEveryGrade() {
    for (int seed = 0; seed < SEEDS; seed++) {
      check(seed);
    }
  }

  private static void check(int seed) {
    Random random = new Random(seed);
    TestTerm term = TestTerm.create(SharedServers.scripted(TestTerm.grader().withoutDelay()));
    List<TestTerm> learners =
        Stream.concat(
                Stream.of(term), Stream.of("Ben", "Cleo", "Dev", "Eli").map(term::withNewLearner))
            .toList();
    String[] options = {
      "teamSize", "5", "maxAttempts", "20", seed % 2 == 0 ? "withholds" : "weight", "1"
    };
    TestTeams moved = TestTeams.assign(term, COFFEE, options);
    TestTeams control = TestTeams.assign(term, TRANSFER, options);
    String due = term.in(90);
    for (TestTeams it : List.of(moved, control)) {
      it.form("R", learners.get(0), learners.get(1));
      it.form("S", learners.get(2), learners.get(3));
      term.extend(it.id(), "due", due, "extraAttempts", "2");
    }
    int initial = moved.changes().size();

    for (int i = 0; i < ACTIONS; i++) {
      TestTerm who = learners.get(random.nextInt(learners.size()));
      if (i % 2 == 1) {
        moved.form(List.of("", "R", "S", "T").get(random.nextInt(4)), who);
      } else {
        String source = random.nextInt(3) == 0 ? "class Right" + i + " {}" : WRONG;
        List.of(COFFEE, TRANSFER).forEach(it -> who.submit(who.learner(), it, source));
      }
    }
    assertThat(moved.changes()).hasSizeGreaterThan(initial);
    for (List<String> left = moved.changes(); left.size() > initial; left = moved.changes()) {
      moved.undo(left.get(random.nextInt(left.size() - initial)));
    }
    term.waitMinutes(100);

    assertThat(learners)
        .as("seed %d", seed)
        .map(it -> outcome(it.record(moved.id())))
        .isEqualTo(learners.stream().map(it -> outcome(it.record(control.id()))).toList());
  }

  private static String outcome(AssignmentGrade grade) {
    return List.of(
            grade.summary(),
            grade.dueAt().isAfter(grade.assignment().dueAt()),
            grade.schedule().attempts(),
            grade.items().getFirst().assessed().stream()
                .map(it -> it.mayCount() + " " + it.result().score())
                .toList())
        .toString();
  }
}
