package dev.faultline.sim.flow;

import dev.faultline.sim.Check;
import dev.faultline.sim.Named;
import java.util.List;
import java.util.stream.IntStream;

/// An integer parameter of a simulated system, a fault or a policy.
///
/// Its label is `dial.ID` in the engine's bundle. A value reads as `dial.ID.VALUE` where there is
/// such a key, and else as `dial.ID.value`, with the number for `{0}`.
///
/// @param id of the form `[a-z][a-z0-9-]*`
/// @param usual used when a script does not set it
/// @param stops of its slider, ascending; any value between the first and the last is valid
public record FlowParameter(String id, int usual, List<Integer> stops) implements Named {

  /// Selects one of a thousand public arrival sequences. Every role has it.
  public static final FlowParameter DAY = between("day", 1, 1, 1_000);

  public FlowParameter {
    stops = List.copyOf(stops);
    Check.that(
        stops.getFirst() <= usual && usual <= stops.getLast(), "the default value must be valid");
  }

  /// A parameter with these slider stops.
  public static FlowParameter of(String id, int defaultValue, Integer... stops) {
    return new FlowParameter(id, defaultValue, List.of(stops));
  }

  /// A parameter with a stop at every integer.
  public static FlowParameter between(String id, int defaultValue, int min, int max) {
    return new FlowParameter(id, defaultValue, IntStream.rangeClosed(min, max).boxed().toList());
  }

  /// `value`, if it is valid.
  ///
  /// @throws InvalidFlowScriptException when it is not
  public int checked(int value) {
    return InvalidFlowScriptException.within(id, value, stops.getFirst(), stops.getLast());
  }
}
