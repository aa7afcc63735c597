package dev.faultline.course.grade;

/// Asks staff to decide an item's mark.
///
/// @param keepsMark whether the computed mark counts meanwhile, because an earlier version gave it
public record ReviewFlag(ReviewReason reason, boolean keepsMark) {}
