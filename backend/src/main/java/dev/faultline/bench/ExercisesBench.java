package dev.faultline.bench;

import dev.faultline.content.Exercise;
import dev.faultline.content.WrongStrategy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `exercises`: from click to verdict over HTTP, for the reference of each exercise: all its runs,
/// whose number no other strategy exceeds. Once for a learner who hands in something for the first
/// time, and once for the fifth that the same one hands in, and those after it. And how soon that
/// one hears that a wrong strategy fails, and has its verdict with the failing run.
final class ExercisesBench {

  private static final int ROUNDS = 5;
  private static final int NTH = 5;

  /// Real time that the runners started ahead are given to become ready between two rounds.
  private static final long SETTLE_MILLIS = 2_000;

  /// Real time between two submissions of the same learner, much shorter than anybody needs.
  private static final long THINK_MILLIS = 300;

  private static final Figure.Goal FIRST_RED = new Figure.Goal(150, 60, false);
  private static final Figure.Goal SUBMIT = new Figure.Goal(600, 300, false);
  private static final Figure.Goal RUN = new Figure.Goal(200, 100, false);
  private static final Figure.Goal SUBMIT_AGAIN = new Figure.Goal(250, 100, false);

  private final Path content;
  private final List<Exercise> exercises;

  /// @param home the folder of the launcher
  ExercisesBench(Path home, List<Exercise> exercises) {
    this.content = home.resolve("content");
    this.exercises = exercises;
  }

  /// Milliseconds of *Run* for each exercise; then of *Submit*, behind which second looks go on.
  List<Figure> run() throws IOException, InterruptedException {
    List<Figure> figures = new ArrayList<>();
    try (LocalSite site = LocalSite.start(content)) {
      site.settle();
      for (String mode : List.of("run", "submit")) {
        for (Exercise exercise : exercises) {
          figures.addAll(figures(site, exercise, mode));
        }
      }
    }
    return figures;
  }

  private List<Figure> figures(LocalSite site, Exercise exercise, String mode)
      throws IOException, InterruptedException {
    double[] first = new double[ROUNDS];
    double[] fifth = new double[ROUNDS];
    List<Learner> learners = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      learners.add(new Learner(site.address()));
      learners.getLast().open(exercise.id());
      Thread.sleep(SETTLE_MILLIS);
      first[round] = learners.getLast().pass(exercise, mode);
    }
    for (int attempt = 2; attempt < NTH + ROUNDS; attempt++) {
      Thread.sleep(THINK_MILLIS);
      double millis = learners.getLast().pass(exercise, mode);
      if (attempt >= NTH) {
        fifth[attempt - NTH] = millis;
      }
    }
    boolean isWhole = mode.equals("submit");
    String name = mode + " " + exercise.id();
    List<Figure> figures = new ArrayList<>();
    figures.add(Figure.of(name, "ms", first, isWhole ? SUBMIT : RUN));
    figures.add(Figure.of(name + ", fifth", "ms", fifth, isWhole ? SUBMIT_AGAIN : RUN));
    if (!isWhole) {
      List<Learner.Heard> failures = failures(learners.getLast(), exercise);
      double[] red = failures.stream().mapToDouble(it -> it.redMillis().orElseThrow()).toArray();
      double[] whole = failures.stream().mapToDouble(Learner.Heard::millis).toArray();
      figures.add(Figure.of(name + ", first red", "ms", red, FIRST_RED));
      figures.add(Figure.of(name + ", failed", "ms", whole, RUN));
    }
    return figures;
  }

  /// Of the first few of the exercise's wrong strategies that *Run* finds out.
  private static List<Learner.Heard> failures(Learner learner, Exercise exercise)
      throws IOException, InterruptedException {
    List<Learner.Heard> failures = new ArrayList<>();
    for (WrongStrategy wrong : exercise.wrong()) {
      if (failures.size() < ROUNDS) {
        Thread.sleep(THINK_MILLIS);
        Learner.Heard heard = learner.handIn(exercise.id(), wrong.source().text(), "run");
        if (heard.redMillis().isPresent()) {
          failures.add(heard);
        }
      }
    }
    return failures;
  }
}
