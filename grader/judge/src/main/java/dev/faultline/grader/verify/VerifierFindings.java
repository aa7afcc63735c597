package dev.faultline.grader.verify;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Collects the verifier's findings: the first on each line and for each refused class, up to a
/// limit.
final class VerifierFindings {

  private static final int MAX = 50;

  private final List<VerifierFinding> found = new ArrayList<>();
  private final Set<String> locations = new HashSet<>();
  private final Set<String> reportedClasses = new HashSet<>();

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

  /// @param refusedClass the class that the finding is about, if all of it is refused
  void add(VerifierFinding finding, @Nullable String refusedClass) {
    String location =
        finding.line() == 0 ? finding.subject() : finding.file() + ":" + finding.line();
    if (found.size() < MAX
        && locations.add(location)
        && (refusedClass == null || reportedClasses.add(refusedClass))) {
      found.add(finding);
    }
  }

  List<VerifierFinding> all() {
    return List.copyOf(found);
  }
}
