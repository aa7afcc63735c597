package dev.faultline.sim.flow;

import dev.faultline.sim.Named;
import dev.faultline.sim.Sentence;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// A script that cannot be parsed, or that refers to something that its role does not have.
public final class InvalidFlowScriptException extends IllegalArgumentException {

  private final transient Sentence description;

  /// @param key of the sentence in the kernel's bundle, after `script.`
  InvalidFlowScriptException(String key, Object... arguments) {
    super(key + " " + Arrays.toString(arguments));
    description = Sentence.of("script." + key, arguments);
  }

  /// The problem and how to fix it.
  public Sentence sentence() {
    return description;
  }

  static int within(String name, int value, int min, int max) {
    if (value < min || value > max) {
      throw new InvalidFlowScriptException("range", name, value, min, max);
    }
    return value;
  }

  /// The element of `all` that has `id`.
  ///
  /// @throws InvalidFlowScriptException when none has
  public static <T extends Named> T find(List<T> all, String id) {
    for (T each : all) {
      if (each.id().equals(id)) {
        return each;
      }
    }
    throw new InvalidFlowScriptException(
        "unknown", id, all.stream().map(Named::id).collect(Collectors.joining(", ")));
  }
}
