package dev.faultline.grader.verify;

import java.util.Set;

/// The JDK's wrapper classes for primitives.
public final class BoxedTypes {

  /// Their internal names.
  public static final Set<String> NAMES =
      Set.of(
          "java/lang/Boolean",
          "java/lang/Byte",
          "java/lang/Short",
          "java/lang/Character",
          "java/lang/Integer",
          "java/lang/Long",
          "java/lang/Float",
          "java/lang/Double");

  private BoxedTypes() {}
}
