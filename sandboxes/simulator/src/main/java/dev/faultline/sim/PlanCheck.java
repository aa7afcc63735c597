package dev.faultline.sim;

import java.util.Optional;

/// A validity check for scenarios: what the task and the API of a role promise about the workload
/// and the faults, such as "each client numbers its calls from 1".
///
/// A strategy may rely on these promises, so it is never graded on a plan that violates one; see
/// [Engine#runIfValid]. [PlanChecks] has the common checks.
@FunctionalInterface
public interface PlanCheck {

  /// The first promise that `plan` violates, in English for the author of the engine; empty if the
  /// plan is valid.
  Optional<String> violation(Plan plan);
}
