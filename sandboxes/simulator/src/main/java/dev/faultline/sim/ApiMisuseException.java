package dev.faultline.sim;

import org.jspecify.annotations.Nullable;

/// A strategy made an invalid call to the kernel or to an engine's API. It may catch this and
/// continue; otherwise the learner sees the message `misuse.KEY`.
public final class ApiMisuseException extends IllegalArgumentException {

  private final String key;
  private final Object[] arguments;

  /// @param key the message key after `misuse.`
  /// @param text the same in English, for code that catches it
  /// @param arguments for `{2}`, `{3}`, … of the message
  public ApiMisuseException(String key, String text, Object... arguments) {
    super(text);
    this.key = key;
    this.arguments = arguments;
  }

  /// Returns `argument`, which a strategy has passed to `method`.
  ///
  /// @throws ApiMisuseException when it is null
  public static <T> T requireNonNull(String method, @Nullable T argument) {
    if (argument == null) {
      throw new ApiMisuseException("null-argument", method + ": an argument is null", method);
    }
    return argument;
  }

  /// Returns the verdict's description of the misuse.
  ///
  /// @param node the node that ran the strategy
  /// @param location the location in the learner's source
  public Sentence says(String node, String location) {
    Object[] all = new Object[arguments.length + 2];
    all[0] = node;
    all[1] = location;
    System.arraycopy(arguments, 0, all, 2, arguments.length);
    return Sentence.of("misuse." + key, all);
  }
}
