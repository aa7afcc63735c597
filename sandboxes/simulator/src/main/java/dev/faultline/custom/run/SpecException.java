package dev.faultline.custom.run;

import dev.faultline.sim.Sentence;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/// A spec threw, exceeded its budget or misused the author API. This never counts against a
/// learner.
public final class SpecException extends RuntimeException {
  /// The file that is reported if no line is known.
  public static final String SPEC_FILE = "Spec.java";

  private final Sentence reason;
  private final String file;
  private final int line;

  /// @param key the message key after `spec.`
  /// @param origin its stack trace gives the location
  public SpecException(Throwable origin, String key, Object... arguments) {
    super(key + " " + Arrays.toString(arguments));
    reason = Sentence.of("spec." + key, arguments);
    // The author's classes are those in the unnamed package and in the package `api`.
    Optional<StackTraceElement> frame =
        frames(origin)
            .filter(it ->
                it.getLineNumber() > 0
                    && (it.getClassName().indexOf('.') < 0
                        || SharedValues.isInApi(it.getClassName())))
            .findFirst();
    file =
        frame
            .map(it -> (SharedValues.isInApi(it.getClassName()) ? "api/" : "") + it.getFileName())
            .orElse(SPEC_FILE);
    line = frame.map(StackTraceElement::getLineNumber).orElse(0);
  }

  /// The stack trace of `origin`. It is empty if an author's exception class overrides
  /// `getStackTrace`, because that code would run unmetered.
  private static Stream<StackTraceElement> frames(Throwable origin) {
    boolean isOverridden =
        Stream.of(origin.getClass().getMethods())
            .anyMatch(it ->
                it.getName().equals("getStackTrace") && it.getDeclaringClass() != Throwable.class);
    return isOverridden ? Stream.empty() : Stream.of(origin.getStackTrace());
  }

  /// A mistake at the line of the spec that is being executed.
  public static SpecException here(String key, Object... arguments) {
    return new SpecException(new Throwable(), key, arguments);
  }

  /// Returns `value`, or throws if it is out of range.
  public static long checkRange(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw here("range", name, value, min, max);
    }
    return value;
  }

  /// The message for the author, in the bundle of custom engines.
  public Sentence reason() {
    return reason;
  }

  /// The path within the exercise's folder.
  public String file() {
    return file;
  }

  /// From 1; 0 if it is unknown.
  public int line() {
    return line;
  }
}
