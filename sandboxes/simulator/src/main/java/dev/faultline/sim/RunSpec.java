package dev.faultline.sim;

import java.util.List;

/// The specification of a run: the role under test, its plan, and its source of randomness. The
/// same specification and the same strategy make the same run.
///
/// @param role which strategy interface is under test, such as `acceptor`
/// @param family of the plan, for the trace
/// @param actions the manual actions, in the order of their events; none in a graded run
public record RunSpec(
    String role, String family, Plan plan, RandomSource chance, List<ManualAction> actions) {

  public RunSpec {
    actions = List.copyOf(actions);
  }

  /// A run without manual actions.
  public RunSpec(String role, String family, Plan plan, RandomSource random) {
    this(role, family, plan, random, List.of());
  }

  /// The same run with these manual actions.
  public RunSpec with(List<ManualAction> others) {
    return new RunSpec(role, family, plan, chance, others);
  }
}
