package dev.faultline.grader;

/// Receives the grading progress of a submission, in order and on the grading thread.
public interface GradingProgressListener {

  /// Hears nothing.
  GradingProgressListener NONE = new GradingProgressListener() {};

  /// The source compiled and was allowed; runs begin.
  default void compiled() {}

  /// Some runs of `family` ended well. Called now and then, not for every run.
  ///
  /// @param done runs ended so far, of `total` of this family
  default void running(String family, int done, int total) {}

  /// A family ended.
  default void family(Verdict.FamilyResult result) {}
}
