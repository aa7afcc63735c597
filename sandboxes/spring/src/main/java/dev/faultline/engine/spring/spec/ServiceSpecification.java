package dev.faultline.engine.spring.spec;

/// The spec of a Spring exercise.
public interface ServiceSpecification {

  /// Declares the exercise. It is called once, before any run.
  void define(ServiceBuilder exercise);
}
