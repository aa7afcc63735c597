package dev.faultline.grader;

import dev.faultline.grader.Verdict.FamilyResult;
import java.util.List;
import java.util.Optional;

/// The extended check of a passed submission: fuzzing continues in the background for many times as
/// long. What it finds takes the verdict back.
final class ExtendedFuzzCheck {

  private ExtendedFuzzCheck() {}

  /// What counts when a second look at what got `first` has come to `second`; empty when nothing
  /// can be said, which is our fault.
  static Optional<Verdict> outcome(Verdict first, Verdict second) {
    return switch (second.verdict()) {
      case PASSED -> Optional.of(first);
      case FAILED -> Optional.of(takenBack(first, second));
      // It compiled before.
      case REJECTED, INCONCLUSIVE -> Optional.empty();
    };
  }

  private static Verdict takenBack(Verdict first, Verdict second) {
    List<FamilyResult> families =
        first.families().stream().map(family -> newest(family, second)).toList();
    return new Verdict(
        first.exercise(),
        first.exerciseVersion(),
        first.engineVersion(),
        first.graderVersion(),
        first.jdk(),
        first.codeHash(),
        first.secret(),
        second.verdict(),
        second.reason(),
        VerdictBuilder.score(families),
        first.compile(),
        families,
        second.counterexample(),
        second.says(),
        new Verdict.Steps(
            Math.max(first.steps().used(), second.steps().used()),
            first.steps().budget(),
            first.steps().events() + second.steps().events()),
        second.digest(),
        first.millis(),
        second.output() == null ? first.output() : second.output(),
        null);
  }

  private static FamilyResult newest(FamilyResult family, Verdict second) {
    return second.families().stream()
        .filter(other -> other.id().equals(family.id()))
        .findFirst()
        .orElse(family);
  }
}
