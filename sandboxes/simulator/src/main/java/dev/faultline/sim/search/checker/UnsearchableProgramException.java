package dev.faultline.sim.search.checker;

import dev.faultline.sim.Sentence;
import dev.faultline.sim.search.ModelCheckResult;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// A program cannot be searched; `search.REASON` in the kernel's bundle gives the reason and the
/// remedy.
final class UnsearchableProgramException extends RuntimeException {

  private final String reason;
  private final List<String> arguments;

  /// @param reason such as `unreadable`
  /// @param arguments the arguments of the message
  UnsearchableProgramException(String reason, Object... arguments) {
    super(reason + ": " + Arrays.toString(arguments));
    this.reason = reason;
    this.arguments = Arrays.stream(arguments).map(String::valueOf).toList();
  }

  /// The message for a search that visited `states` states.
  Sentence message(int states) {
    return Sentence.of(
        "search." + reason,
        Stream.concat(Stream.of(ModelCheckResult.text(states)), arguments.stream()).toArray());
  }
}
