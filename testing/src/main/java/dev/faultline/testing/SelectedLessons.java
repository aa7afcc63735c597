package dev.faultline.testing;

import java.util.stream.Stream;

/// The part of the built-in content that a sweep checks. `-Dexercise=paxos/,raft/election` selects
/// the ids with one of these prefixes, and without it all are selected.
public final class SelectedLessons {

  private SelectedLessons() {}

  public static boolean areAll() {
    return System.getProperty("exercise") == null;
  }

  /// Whether the exercise, puzzle or case with this id is selected.
  public static boolean include(String id) {
    return Stream.of(System.getProperty("exercise", "").split(",", -1)).anyMatch(id::startsWith);
  }
}
