package dev.faultline.server.course;

import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.infrastructure.cluster.NodeOptions;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestCluster;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Enters random courses through the forms, and compares the API's totals with [ExpectedTotal].
@Tag("integration")
class RandomTotalsTest {

  private static final int SEEDS = Boolean.getBoolean("faultline.full") ? 40 : 4;
  private static final int DAY = 24 * 60;

  @Test
  void agreeOnH2() {
    check(SharedServers.scripted(TestTerm.grader().withoutDelay()));
  }

  @Test
  void agreeOnPostgres(@TempDir Path data) throws IOException {
    try (TestCluster cluster = new TestCluster(data)) {
      check(
          cluster.start(
              NodeOptions.NodeRole.BOTH, Optional.of(TestTerm.grader().withoutDelay()), Map.of()));
    }
  }

  private static void check(TestServer server) {
    Set<OptionalDouble> totals = new HashSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      RandomCourse course = new RandomCourse(TestTerm.create(server), new SplittableRandom(seed));
      course.run();
      for (JsonNode row : course.term.json("/grades")) {
        OptionalDouble expected = course.expected(row.path("email").asString());
        assertThat(row.path("total").isNull())
            .as("seed %d: %s", seed, row)
            .isEqualTo(expected.isEmpty());
        if (expected.isPresent()) {
          assertThat(row.path("total").asDouble())
              .as("seed %d: %s", seed, row)
              .isCloseTo(expected.getAsDouble(), within(0.01));
        }
        totals.add(expected);
      }
    }
    assertThat(totals)
        .as("the totals vary")
        .hasSizeGreaterThan(2 * SEEDS)
        .contains(OptionalDouble.empty());
  }

  /// Learner N does all their work on day N, before that day's deadlines. The last does nothing.
  private static final class RandomCourse {
    private final TestTerm term;
    private final SplittableRandom random;
    private final List<TestTerm> learners;
    private final List<Runnable> marking = new ArrayList<>();
    private final List<ExpectedTotal> models = new ArrayList<>();
    private final List<ExpectedTotal.Group> groups = new ArrayList<>();

    RandomCourse(TestTerm term, SplittableRandom random) {
      this.term = term;
      this.random = random;
      this.learners =
          IntStream.rangeClosed(0, ExpectedTotal.TODAY)
              .mapToObj(i -> i == 0 ? term : term.withNewLearner("Max"))
              .toList();
    }

    void run() {
      defineCategories();
      int budget = random.nextInt(2);
      term.setFreeLateDays(String.valueOf(budget));
      for (int i = 0; i < learners.size(); i++) {
        int extra = random.nextInt(4);
        learners.get(i).moveToSection(i % 2 == 0 ? "Even" : "Odd");
        learners.get(i).saveForLearner("/late-days", "extraDays", String.valueOf(extra));
        models.add(new ExpectedTotal(i, budget + extra, new ArrayList<>()));
      }
      List<TestMarking> reports =
          IntStream.range(0, 7).mapToObj(this::assign).flatMap(Optional::stream).toList();
      for (TestTerm it : learners.subList(0, ExpectedTotal.TODAY)) {
        it.submit(it.learner(), COFFEE, RIGHT);
        reports.forEach(report -> report.answer(it, "Because."));
        term.waitMinutes(DAY);
      }
      marking.forEach(Runnable::run);
      reports.forEach(TestMarking::release);
    }

    OptionalDouble expected(String email) {
      return models
          .get(learners.stream().map(it -> it.course().member().email()).toList().indexOf(email))
          .total();
    }

    private void defineCategories() {
      List<String> form = new ArrayList<>(List.of("save", "yes"));
      for (int row = random.nextInt(4); row > 0; row--) {
        ExpectedTotal.Group it =
            new ExpectedTotal.Group(
                "C" + row, 12.5 * random.nextInt(row == 1 ? 1 : 0, 5), random.nextInt(3));
        groups.add(it);
        form.addAll(
            List.of(
                "name" + row,
                it.name(),
                "weight" + row,
                "" + it.weight(),
                "drops" + row,
                "" + it.drops()));
      }
      term.save("/categories", form.toArray(String[]::new));
      if (groups.isEmpty()) {
        groups.add(new ExpectedTotal.Group("", 1, 0));
      }
    }

    /// Some assignments have a written report, which is worth as much as the exercise.
    private Optional<TestMarking> assign(int index) {
      ExpectedTotal.Group group = groups.get(random.nextInt(groups.size()));
      int weight = random.nextInt(5);
      int[] dueDays = random.ints(2, 0, ExpectedTotal.TODAY + 1).toArray();
      String[] fields = {
        "EXERCISE:" + COFFEE,
        "10",
        "due",
        term.in(dueDays[0] * DAY + 60 + 10 * index),
        "category",
        group.name(),
        "weight",
        "" + weight,
        "lateDays",
        "2",
        "latePercent",
        "15",
        "usesFreeLateDays",
        "on"
      };
      Optional<TestMarking> report =
          index % 4 == 0
              ? Optional.of(TestMarking.assign(term, "WRITTEN", fields))
              : Optional.empty();
      String id =
          report
              .map(TestMarking::assignment)
              .orElseGet(() -> term.assign("EXERCISE:" + COFFEE, fields));
      term.setSectionTimes(id, "Odd", "due", term.in(dueDays[1] * DAY + 60 + 10 * index));
      for (int i = 0; i < learners.size(); i++) {
        TestTerm learner = learners.get(i);
        OptionalInt override =
            random.nextInt(4) == 0 ? OptionalInt.of(10 * random.nextInt(11)) : OptionalInt.empty();
        override.ifPresent(it -> marking.add(() -> learner.override(id, "" + it)));
        if (random.nextInt(7) == 0) {
          learner.saveForLearner("/excusals/" + id, "excused", "yes");
        } else {
          boolean isAccepted = i < ExpectedTotal.TODAY && i <= dueDays[i % 2] + 2;
          OptionalDouble score =
              report.isPresent() && isAccepted
                  ? planMark(report.get(), learner)
                  : OptionalDouble.of(100);
          models
              .get(i)
              .tasks()
              .add(new ExpectedTotal.Task(group, weight, dueDays[i % 2], score, override));
        }
      }
      return report;
    }

    /// Returns the assignment's score with that mark, or nothing if the report stays unmarked.
    private OptionalDouble planMark(TestMarking report, TestTerm learner) {
      if (random.nextInt(5) == 0) {
        return OptionalDouble.empty();
      }
      int points = random.nextInt(11);
      marking.add(() -> assertThat(report.mark(learner, "adjustment", "" + points)).isEqualTo(303));
      return OptionalDouble.of(50 + 5.0 * points);
    }
  }
}
