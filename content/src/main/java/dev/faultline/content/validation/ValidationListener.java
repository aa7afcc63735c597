package dev.faultline.content.validation;

import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.validation.ExerciseValidationReport.Row;
import dev.faultline.grader.Verdict;

/// Receives the results of a validation as they are found, possibly from several threads.
public interface ValidationListener {
  ValidationListener NONE = new ValidationListener() {};

  /// `done` of the `total` gradings have finished.
  default void onProgress(int done, int total) {}

  /// One strategy's result under one secret. It may be reported more than once.
  default void onResult(Row row, Verdict verdict) {}

  default void onWarning(ContentProblem warning) {}
}
