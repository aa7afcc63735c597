package dev.faultline.check.isolation;

import java.util.List;
import java.util.stream.Collectors;

/// A phenomenon that was found in a history, with its evidence.
public sealed interface AnomalyFinding {

  IsolationPhenomenon phenomenon();

  /// Describes the evidence, one line per dependency or statement.
  String describe();

  /// A cycle of dependencies between transactions.
  ///
  /// @param dependencies the edges in order; the last leads back to the first. The history has no
  ///   shorter cycle of this kind
  record Cycle(IsolationPhenomenon phenomenon, List<TransactionDependency> dependencies)
      implements AnomalyFinding {

    public Cycle {
      dependencies = List.copyOf(dependencies);
    }

    @Override
    public String describe() {
      return dependencies.stream()
          .map(TransactionDependency::describe)
          .collect(Collectors.joining("\n"));
    }
  }

  /// A forbidden read, or pair of reads.
  ///
  /// @param steps the statements involved, in history order
  record AnomalousRead(IsolationPhenomenon phenomenon, List<IndexedTransactionOperation> steps)
      implements AnomalyFinding {

    public AnomalousRead {
      steps = List.copyOf(steps);
    }

    @Override
    public String describe() {
      return steps.stream()
          .map(IndexedTransactionOperation::describe)
          .collect(Collectors.joining("\n"));
    }
  }
}
