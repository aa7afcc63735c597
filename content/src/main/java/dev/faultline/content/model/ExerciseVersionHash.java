package dev.faultline.content.model;

import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.grader.hash.Sha256;

/// The version of an exercise: SHA-256 over exactly the settings that affect verdicts. Prose,
/// hints, titles and example strategies may be edited without a new version.
public final class ExerciseVersionHash {

  /// Increment when the format of the hashed text changes.
  private static final int FORMAT_VERSION = 1;

  private ExerciseVersionHash() {}

  /// `spec` with its version.
  public static ExerciseSpec versioned(ExerciseSpec spec, int engineVersion) {
    return versioned(spec, engineVersion, "");
  }

  /// `spec` with a version that also covers `extra`, a further input to verdicts that may be empty.
  public static ExerciseSpec versioned(ExerciseSpec spec, int engineVersion, String extra) {
    return new ExerciseSpec(
        spec.id(),
        hash(spec, engineVersion, extra),
        spec.engine(),
        spec.role(),
        spec.className(),
        spec.families(),
        spec.stepBudget(),
        spec.reveal(),
        spec.custom());
  }

  private static String hash(ExerciseSpec spec, int engineVersion, String extra) {
    StringBuilder text = new StringBuilder();
    text.append("exercise version ").append(FORMAT_VERSION).append('\n');
    text.append("engine ")
        .append(ContentNamespace.local(spec.engine()))
        .append(' ')
        .append(engineVersion)
        .append('\n');
    text.append("role ").append(spec.role()).append('\n');
    text.append("class ").append(spec.className()).append('\n');
    text.append("steps ").append(spec.stepBudget()).append('\n');
    for (ScenarioFamilySpec family : spec.families()) {
      text.append("family ").append(family.id());
      if (family.isModelChecked()) {
        text.append(" exhaustive ").append(family.maxStates());
        text.append(" points ").append(family.points()).append('\n');
        continue;
      }
      text.append(" visible ").append(family.visibleRuns());
      text.append(" hidden ").append(family.hiddenRuns());
      text.append(" points ").append(family.points()).append('\n');
    }
    spec.custom().ifPresent(it -> text.append("custom ").append(it.hash()).append('\n'));
    return Sha256.hex(text + extra);
  }
}
