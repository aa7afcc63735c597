package dev.faultline.course.grade;

/// Why the server cannot tell what a learner has earned for an item.
public enum ReviewReason {
  /// Their code gave too few questions for an understanding check.
  TOO_FEW_QUESTIONS,
  /// They had no full pass that an understanding check could ask about.
  NO_PASS,
  /// They pressed *Start* for a check, but got no questions. A move or a regrade may have given
  /// them their pass only afterwards.
  NOT_BEGUN,
  /// Their team has worked under supervision, and they have not entered the room code.
  ABSENT,
  /// A withheld submission was replaced, ungraded, by one that a changed deadline has made late.
  REPLACED
}
