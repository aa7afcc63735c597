package dev.faultline.content;

import dev.faultline.grader.Judge;
import dev.faultline.grader.JudgeOptions;
import java.util.List;

/// Judges for tests of the shipped content.
final class Judges {

  /// `-Dgate.copies=5` proves everything so often, to see what more of it would cost.
  static final int COPIES = Math.max(1, Integer.getInteger("gate.copies", 1));

  private Judges() {}

  /// One whose many processes start fast, whichever test is the first.
  static Judge trainedOn(List<Exercise> exercises) {
    Judge judge = Judge.start(JudgeOptions.defaults().withCompilers(1));
    ExerciseValidator.train(judge, exercises);
    return judge;
  }
}
