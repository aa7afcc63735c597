package dev.faultline.bench;

import dev.faultline.bench.BenchmarkMeasurement.Goal;
import dev.faultline.cli.UsageException;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.validation.ArchiveGrader;
import dev.faultline.content.validation.ArchiveGrader.Outcome;
import dev.faultline.content.validation.ArchiveGrader.Result;
import dev.faultline.content.validation.ArchiveGrader.Until;
import dev.faultline.content.validation.ExerciseValidator;
import dev.faultline.content.validation.StrategyArchives;
import dev.faultline.grader.Judge;
import dev.faultline.grader.JudgeOptions;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The benchmark `catch-rate`: the share of the wrong model-written strategies that fail by the end
/// of the extended check. `content/src/test/README.md` describes the strategies.
final class CatchRateBenchmark {

  /// The names of the groups, for `--only`.
  static final List<String> GROUPS = Stream.of(Group.values()).map(Group::id).toList();

  private static final Goal SHORT_EXERCISES = new Goal(95, /* higherIsBetter= */ true);
  private static final Goal PROJECT = new Goal(90, /* higherIsBetter= */ true);

  /// Low, because some strategies that were written as wrong do what the task allows.
  private static final Goal EACH_TUNED_EXERCISE = new Goal(80, /* higherIsBetter= */ true);

  private static final Goal WITHOUT_VERDICT = new Goal(0, /* higherIsBetter= */ false);

  /// A folder of strategies.
  enum Group {
    TRIAL("trial"),
    LIMITS("tried/limits"),
    TUNING("tried");

    private final String folder;

    Group(String folder) {
      this.folder = folder;
    }

    String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Path resources;
  private final List<Exercise> exercises;
  private final PrintStream progress;

  /// @param home the folder of the launcher
  /// @param progress gets a line for each strategy
  CatchRateBenchmark(Path home, List<Exercise> exercises, PrintStream progress) {
    this.resources = home.resolve("content/src/test/resources");
    this.exercises = List.copyOf(exercises);
    this.progress = progress;
  }

  /// @param groups some of [#GROUPS]
  /// @throws UsageException if those groups have no strategy for the exercises
  List<BenchmarkMeasurement> run(List<String> groups) throws InterruptedException, UsageException {
    List<Group> chosen =
        Stream.of(Group.values()).filter(it -> groups.contains(it.id()) && hasAny(it)).toList();
    if (chosen.isEmpty()) {
      throw new UsageException(
          "the groups %s have no strategies for the exercises of --only; name others"
              .formatted(groups));
    }
    List<BenchmarkMeasurement> rows = new ArrayList<>();
    try (Judge judge = Judge.start(JudgeOptions.defaults())) {
      ExerciseValidator.train(judge, exercises);
      ArchiveGrader grader = new ArchiveGrader(judge, Until.EXTENDED_CHECK, progress::println);
      for (Group group : chosen) {
        rows.addAll(rows(group, grader.grade(archives(group), exercises)));
      }
    }
    return rows;
  }

  /// The rates of one group. A row's *rounds* are its strategies, and no row is without any.
  static List<BenchmarkMeasurement> rows(Group group, List<Result> results) {
    String name = "catch-rate " + group.id();
    List<BenchmarkMeasurement> rows = new ArrayList<>();
    switch (group) {
      case TRIAL -> {
        Predicate<Result> isProject = it -> BenchmarkRunner.isMilestone(it.exercise());
        rows.add(caught(name + ", short exercises", results, isProject.negate(), SHORT_EXERCISES));
        rows.add(caught(name + ", project", results, isProject, PROJECT));
      }
      case LIMITS -> rows.add(caught(name, results, _ -> true, Goal.NONE));
      case TUNING -> {
        rows.add(caught(name, results, _ -> true, Goal.NONE));
        for (String id : results.stream().map(Result::exercise).distinct().toList()) {
          rows.add(
              caught(
                  name + ", " + id, results, it -> it.exercise().equals(id), EACH_TUNED_EXERCISE));
        }
      }
    }
    rows.add(
        percentage(
            name + ", no verdict",
            results,
            it -> it.outcome() == Outcome.NO_VERDICT,
            WITHOUT_VERDICT));
    return rows.stream().filter(it -> it.rounds() > 0).toList();
  }

  private boolean hasAny(Group group) {
    return exercises.stream().map(archives(group)::fileOf).anyMatch(Files::exists);
  }

  private StrategyArchives archives(Group group) {
    return new StrategyArchives(resources.resolve(group.folder), StrategyArchives.Label.WRONG);
  }

  private static BenchmarkMeasurement caught(
      String name, List<Result> results, Predicate<Result> isIncluded, Goal goal) {
    return percentage(name, results.stream().filter(isIncluded).toList(), Result::isCaught, goal);
  }

  private static BenchmarkMeasurement percentage(
      String name, List<Result> results, Predicate<Result> isCounted, Goal goal) {
    double percent = 100.0 * results.stream().filter(isCounted).count() / results.size();
    return new BenchmarkMeasurement(name, "%", results.size(), percent, percent, percent, goal);
  }
}
