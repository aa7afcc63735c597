package dev.faultline.course;

/// The limits of an assessed assignment; 0 means none.
///
/// @param attempts for each exercise and quiz
/// @param minutes from each learner's start
public record AssessmentLimits(int attempts, int minutes) {

  public static final AssessmentLimits NONE = new AssessmentLimits(0, 0);
}
