package dev.faultline.bench;

import dev.faultline.content.Catalogue;
import dev.faultline.content.Exercise;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// `verdicts`: from click to verdict over HTTP, for the reference of each exercise: all its runs,
/// whose number no other strategy exceeds. Once for a learner who hands in something for the first
/// time, and once for the fifth that the same one hands in, and those after it.
final class VerdictsBench {

  private static final int ROUNDS = 5;
  private static final int NTH = 5;

  /// Real time in which compilers warm up, as those of a server have long done.
  private static final long START_MILLIS = 30_000;

  /// Real time that the runners started ahead are given to become ready between two rounds.
  private static final long SETTLE_MILLIS = 2_000;

  /// Real time between two submissions of the same learner, much shorter than anybody needs.
  private static final long THINK_MILLIS = 300;

  /// A server turns to another exercise no sooner than this after the last.
  private static final Duration AN_EXERCISE = Duration.ofSeconds(16);

  private static final Figure.Goal SUBMIT = new Figure.Goal(600, 300, false);
  private static final Figure.Goal RUN = new Figure.Goal(200, 100, false);
  private static final Figure.Goal SUBMIT_AGAIN = new Figure.Goal(250, 100, false);

  private final Path content;
  private final Catalogue catalogue;
  private int handedIn;

  /// @param home the folder of the launcher
  VerdictsBench(Path home, Catalogue catalogue) {
    this.content = home.resolve("content");
    this.catalogue = catalogue;
  }

  /// Milliseconds of *Run* for each exercise; then of *Submit*, behind which second looks go on.
  List<Figure> run() throws IOException, InterruptedException {
    List<Figure> figures = new ArrayList<>();
    try (LocalSite site = LocalSite.start(content)) {
      Thread.sleep(START_MILLIS);
      for (String mode : List.of("run", "submit")) {
        for (Exercise exercise : catalogue.exercises()) {
          long before = System.nanoTime();
          figures.addAll(figures(site, exercise, mode));
          Thread.sleep(AN_EXERCISE.minusNanos(System.nanoTime() - before));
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
      first[round] = millis(learners.getLast(), exercise, mode);
    }
    for (int attempt = 2; attempt < NTH + ROUNDS; attempt++) {
      Thread.sleep(THINK_MILLIS);
      double millis = millis(learners.getLast(), exercise, mode);
      if (attempt >= NTH) {
        fifth[attempt - NTH] = millis;
      }
    }
    boolean isWhole = mode.equals("submit");
    String name = mode + " " + exercise.id();
    return List.of(
        Figure.of(name, "ms", first, isWhole ? SUBMIT : RUN),
        Figure.of(name + ", fifth", "ms", fifth, isWhole ? SUBMIT_AGAIN : RUN));
  }

  /// For the reference, as it was never seen before.
  private double millis(Learner learner, Exercise exercise, String mode)
      throws IOException, InterruptedException {
    handedIn++;
    String source = exercise.reference().text() + "\n// " + handedIn + "\n";
    long before = System.nanoTime();
    JsonNode verdict = learner.handIn(exercise.id(), source, mode);
    double millis = (System.nanoTime() - before) / 1e6;
    if (!verdict.path("verdict").asString().equals("passed")) {
      throw new IllegalStateException(exercise.id() + " did not pass: " + verdict);
    }
    return millis;
  }
}
