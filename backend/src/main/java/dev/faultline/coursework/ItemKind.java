package dev.faultline.coursework;

/// An exercise earns its verdict's score. A puzzle or a quiz earns all or nothing.
public enum ItemKind {
  EXERCISE,
  PUZZLE,
  QUIZ
}
