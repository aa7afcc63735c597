package dev.faultline.custom.spec;

/// Implemented by the class `Spec` of a custom exercise.
///
/// A new instance is created for every generated workload and for every run. Its fields can
/// therefore hold a generator's counters or a checker's state, but cannot pass anything from a
/// generator to a checker.
public interface Specification {
  /// Declares the nodes, operations, scenarios and properties.
  void define(ExerciseBuilder exercise);
}
