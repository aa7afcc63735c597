package dev.faultline.grader.verify;

import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.sim.Engines;

/// The kind of code that a submission is, which decides what it may use.
public enum Dialect {
  /// Callbacks against one of our own APIs.
  STRATEGY,
  /// Beans against Spring's API.
  SPRING;

  /// The dialect of code that implements `strategyType`, a binary name.
  public static Dialect of(String strategyType) {
    return SpringSubmission.isRoleType(strategyType) ? SPRING : STRATEGY;
  }

  /// The dialect of an exercise's code, by the name of its engine.
  public static Dialect ofEngine(String engine) {
    return SpringSubmission.isEngine(engine) ? SPRING : STRATEGY;
  }

  /// Begins the engine names of the custom exercises in this dialect.
  public String customEnginePrefix() {
    return this == SPRING ? Engines.prefixOn(SpringSubmission.ENGINE) : Engines.CUSTOM_PREFIX;
  }
}
