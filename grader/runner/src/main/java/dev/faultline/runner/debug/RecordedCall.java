package dev.faultline.runner.debug;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// One call from the engine into the strategy.
///
/// @param position the last trace event before it; in a traffic simulation, its time in
///   microseconds
/// @param node in a traffic simulation, the number of the strategy's instance
/// @param text the method and its arguments
/// @param result the returned value or the exception
/// @param lines the executed [locations][DebugProbes], in the order of their first execution
/// @param origins the location that caused each trace event, by the event's index
/// @param changes the new values of the fields that it changed
/// @param output what it printed
/// @param stack innermost first: the methods that its exception left, or those that a service is in
public record RecordedCall(
    long position,
    int node,
    String text,
    Ending ending,
    String result,
    List<Integer> lines,
    Map<Integer, Integer> origins,
    Map<String, String> changes,
    String output,
    List<StackFrame> stack,
    Details details) {

  /// What a call accessed. It is empty unless the window is an [overview][CallWindow#overview].
  ///
  /// @param reads the first location that read each field or accessor, by its simple name
  /// @param writes the last location that wrote each field, by its simple name
  /// @param apiCalls the first calls of the learner API that the trace does not show, as `call` or
  ///   `call → result`
  public record Details(
      Map<String, Integer> reads,
      Map<String, Integer> writes,
      List<String> apiCalls,
      List<Incident> incidents) {
    private int size() {
      return incidents.stream().mapToInt(it -> it.text().length()).sum()
          + apiCalls.stream().mapToInt(String::length).sum()
          + Stream.concat(reads.keySet().stream(), writes.keySet().stream())
              .mapToInt(it -> it.length() + 3)
              .sum();
    }
  }

  /// A method at the [location][DebugProbes] `line`, with its parameters and local variables.
  public record StackFrame(String method, int line, Map<String, String> variables) {}

  /// How a call ended.
  public enum Ending {
    /// Without a result.
    COMPLETED,
    RETURNED,
    THREW,
    /// By a crash, a limit, or an engine that suspends calls.
    INTERRUPTED
  }

  /// The approximate size in characters.
  int size() {
    return text.length()
        + result.length()
        + output.length()
        + details.size()
        + 4 * (lines.size() + 2 * origins.size())
        + Stream.concat(Stream.of(changes), stack.stream().map(StackFrame::variables))
            .flatMap(it -> it.entrySet().stream())
            .mapToInt(it -> it.getKey().length() + it.getValue().length())
            .sum();
  }
}
