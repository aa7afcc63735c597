package dev.faultline.check.isolation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The phenomena that a history contains, if any.
///
/// @param findings one for each phenomenon found, in the order of [IsolationPhenomenon]
public record IsolationReport(List<AnomalyFinding> findings) {

  public IsolationReport {
    findings = List.copyOf(findings);
  }

  /// Checks a history for every phenomenon.
  public static IsolationReport of(TransactionHistory history) {
    IndexedTransactionHistory indexed = IndexedTransactionHistory.of(history);
    List<AnomalyFinding> findings = new ArrayList<>(DirtyReadDetector.in(indexed.index()));
    findings.addAll(VanishingTransactionDetector.in(indexed));
    findings.addAll(PredicateManyPrecedersDetector.in(indexed));
    findings.addAll(LostUpdateDetector.in(indexed));
    SerializationGraph graph = TransactionDependencyFinder.in(indexed);
    for (DependencyCyclePattern pattern : DependencyCyclePattern.PATTERNS) {
      List<TransactionDependency> cycle = ShortestCycleSearch.shortest(graph, pattern);
      if (!cycle.isEmpty()) {
        findings.add(new AnomalyFinding.Cycle(pattern.phenomenon(), cycle));
      }
    }
    findings.sort(Comparator.comparing(AnomalyFinding::phenomenon));
    return new IsolationReport(findings);
  }

  /// The finding for `phenomenon`, if any.
  public Optional<AnomalyFinding> find(IsolationPhenomenon phenomenon) {
    return findings.stream().filter(finding -> finding.phenomenon() == phenomenon).findFirst();
  }

  /// Whether the history satisfies `level`.
  public boolean allows(IsolationLevel level) {
    return violations(level).isEmpty();
  }

  /// The findings that `level` forbids.
  public List<AnomalyFinding> violations(IsolationLevel level) {
    return findings.stream()
        .filter(finding -> level.forbidden().contains(finding.phenomenon()))
        .toList();
  }
}
