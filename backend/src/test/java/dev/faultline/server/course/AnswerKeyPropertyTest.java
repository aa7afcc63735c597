package dev.faultline.server.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.grade.AssignmentGrade;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays random copies, renames, assignments, extensions and looks at a quiz's key. An answer that
/// a learner gives after seeing the key never earns an assessed mark by itself.
@Tag("integration")
class AnswerKeyPropertyTest {
  private static final int SEEDS = 8;
  private static final int STEPS = 45;

  @Test
  void noMarkCountsWhoseKeyWasOutFirst() {
    Set<String> outcomes = new HashSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      RandomTerm term =
          new RandomTerm(OwnQuiz.published(SharedServers.scripted()), new SplittableRandom(seed));
      IntStream.range(0, STEPS).forEach(_ -> term.step());
      outcomes.addAll(term.check(seed));
    }
    assertThat(outcomes)
        .as("the plays reach honest marks and marks that wait")
        .contains("100", "?");
  }

  /// A learner who has seen the key answers correctly. The others guess, and some guess right.
  private static final class RandomTerm {
    private final OwnQuiz own;
    private final SplittableRandom random;
    private final List<TestTerm> learners;
    private final List<String> names = new ArrayList<>(List.of("first"));
    private final List<String> exams = new ArrayList<>();
    private final Map<TestTerm, Instant> sawKeyAt = new HashMap<>();
    private final List<String> history = new ArrayList<>();

    RandomTerm(OwnQuiz own, SplittableRandom random) {
      this.own = own;
      this.random = random;
      this.learners =
          List.of(own.term(), own.term().withNewLearner("Max"), own.term().withNewLearner("Zoe"));
      own.assess("QUIZ:" + own.id("first")).ifPresent(exams::add);
    }

    void step() {
      String name = pick(names);
      TestTerm learner = pick(learners);
      int action = random.nextInt(16);
      history.add(action + " " + name + " " + learners.indexOf(learner));
      switch (action) {
        case 0 -> republish(name, /* renames= */ false);
        case 1 -> republish(name, /* renames= */ true);
        case 2 -> own.assess("QUIZ:" + own.id(name)).ifPresent(exams::add);
        case 3 -> own.open(name);
        case 4, 5, 6 -> learner.extend(pick(exams), "due", learner.in(30));
        case 7, 8, 9 -> learner.waitMinutes(45);
        case 10, 11, 12 -> look(learner, name);
        default -> {
          look(learner, name);
          learner
              .learner()
              .post(
                  own.url(name),
                  "answer",
                  sawKeyAt.containsKey(learner) || random.nextBoolean() ? "2" : "1",
                  "version",
                  "");
        }
      }
    }

    /// Returns the grades' cells.
    List<String> check(int seed) {
      own.term().waitMinutes(120);
      List<String> cells = new ArrayList<>();
      for (TestTerm learner : learners) {
        for (String exam : exams) {
          AssignmentGrade grade = learner.record(exam);
          cells.add(grade.summary());
          if (grade.percent() > 0) {
            assertThat(grade.items().getFirst().counted().orElseThrow().receivedAt())
                .as("seed %d: %s", seed, history)
                .isBefore(sawKeyAt.getOrDefault(learner, Instant.MAX));
          }
        }
      }
      return cells;
    }

    private void look(TestTerm learner, String name) {
      Instant now = learner.server().clock().instant();
      if (own.showsKey(learner.learner(), name)) {
        sawKeyAt.putIfAbsent(learner, now);
      }
    }

    /// A rename that the server refuses to publish is taken back.
    private void republish(String name, boolean renames) {
      TestAuthor author = own.author();
      String before = author.text(TestAuthor.TEXT);
      String other = "q" + history.size();
      if (renames) {
        author.edit(
            TestAuthor.TEXT, it -> it.replace(":::quiz " + name + "\n", ":::quiz " + other + "\n"));
      } else {
        own.copyAs(other);
      }
      String choice = random.nextBoolean() ? "open" : "private";
      if (author.post("/publish", "check", author.check().id().toString(), choice, "on") == 303) {
        names.removeIf(it -> renames && it.equals(name));
        names.add(other);
      } else {
        author.edit(TestAuthor.TEXT, _ -> before);
      }
    }

    private <T> T pick(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }
  }
}
