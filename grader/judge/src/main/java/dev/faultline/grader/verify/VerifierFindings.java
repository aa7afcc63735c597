package dev.faultline.grader.verify;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Collects the verifier's findings: the first on each line, up to a limit.
final class VerifierFindings {

  private static final int MAX = 50;

  private final List<VerifierFinding> found = new ArrayList<>();
  private final Set<String> locations = new HashSet<>();

  private final Predicate<String> mayHaveStaticState;
  private boolean hasStaticState;

  VerifierFindings(Predicate<String> mayHaveStaticState) {
    this.mayHaveStaticState = mayHaveStaticState;
  }

  /// Notes that a class has mutable static state, and returns whether it may.
  boolean acceptStaticState(String className) {
    hasStaticState = true;
    return mayHaveStaticState.test(className);
  }

  boolean hasStaticState() {
    return hasStaticState;
  }

  void add(VerifierFinding finding) {
    String location =
        finding.line() == 0 ? finding.subject() : finding.file() + ":" + finding.line();
    if (found.size() < MAX && locations.add(location)) {
      found.add(finding);
    }
  }

  List<VerifierFinding> all() {
    return List.copyOf(found);
  }
}
