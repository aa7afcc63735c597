package dev.faultline.sim.flow;

import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.PlanChecks;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// Validity checks for plans that are scripts. The shrinker removes single words, and a parameter
/// whose word is removed returns to its default, so a shrunk script can leave the task's ranges.
public final class TrafficScriptChecks {

  private TrafficScriptChecks() {}

  /// `parameter` is in `[min, max]`.
  public static PlanCheck parameter(FlowParameter parameter, int min, int max) {
    return between(parameter.id(), min, max, script -> script.get(parameter));
  }

  /// A quantity of the script is in `[min, max]`.
  public static PlanCheck between(
      String quantity, long min, long max, ToLongFunction<TrafficScript> of) {
    return PlanChecks.between(quantity, min, max, plan -> of.applyAsLong(TrafficScript.of(plan)));
  }

  /// The script satisfies `holds`.
  ///
  /// @param promise the rule as a statement
  public static PlanCheck that(String promise, Predicate<TrafficScript> holds) {
    return PlanChecks.that(promise, plan -> holds.test(TrafficScript.of(plan)));
  }

  /// The highest amount of any fault of `kind` in `script`; `otherwise` if there is none.
  public static int maxAmount(TrafficScript script, FlowFault.Kind kind, int otherwise) {
    return script.faults().stream()
        .filter(fault -> fault.kind().equals(kind.id()))
        .mapToInt(FlowFault::amount)
        .max()
        .orElse(otherwise);
  }

  /// The script passes [FlowRole#check].
  static PlanCheck validFor(FlowRole<?> role) {
    return plan -> {
      try {
        role.check(TrafficScript.of(plan));
        return Optional.empty();
      } catch (InvalidFlowScriptException e) {
        return Optional.of(String.valueOf(e.getMessage()));
      }
    };
  }
}
