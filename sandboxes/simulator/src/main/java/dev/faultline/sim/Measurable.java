package dev.faultline.sim;

import java.util.List;

/// An optional interface of an {@link Engine} whose strategies can be measured on external data. It
/// returns measurements, never a verdict.
public interface Measurable {

  /// Runs a strategy of `role` on `data`.
  ///
  /// The strategy's exceptions propagate, as does the {@link StrategyAbortError} for an exceeded
  /// budget.
  ///
  /// @param data in an engine-specific format
  /// @return engine-specific measurements
  List<Long> measure(String role, Strategy strategy, List<Long> data);
}
