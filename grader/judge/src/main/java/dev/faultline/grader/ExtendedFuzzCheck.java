package dev.faultline.grader;

import dev.faultline.grader.Verdict.FamilyResult;
import java.util.List;
import java.util.Optional;

/// The extended check of a passed submission: fuzzing continues in the background for many times as
/// long. A violation revokes the pass, and a spec that fails or gives up suspends it.
final class ExtendedFuzzCheck {

  private ExtendedFuzzCheck() {}

  /// The final verdict, given the first one and that of the extended check; empty after an internal
  /// error.
  static Optional<Verdict> outcome(Verdict first, Verdict extended) {
    if (extended.says().key().equals(InvalidSpecException.VERDICT_KEY)) {
      // A retry would fail in the same way, so the submission waits for a corrected spec.
      return Optional.of(extended);
    }
    return switch (extended.verdict()) {
      case PASSED -> Optional.of(first);
      case FAILED -> Optional.of(revoke(first, extended));
      // It compiled before.
      case REJECTED, INCONCLUSIVE -> Optional.empty();
    };
  }

  private static Verdict revoke(Verdict first, Verdict extended) {
    List<FamilyResult> families =
        first.families().stream().map(family -> newest(family, extended)).toList();
    return new Verdict(
        first.exercise(),
        first.exerciseVersion(),
        first.engineVersion(),
        first.graderVersion(),
        first.jdk(),
        first.codeHash(),
        first.secret(),
        extended.verdict(),
        extended.reason(),
        VerdictBuilder.score(families),
        first.compile(),
        families,
        extended.counterexample(),
        extended.says(),
        new Verdict.Steps(
            Math.max(first.steps().used(), extended.steps().used()),
            first.steps().budget(),
            first.steps().events() + extended.steps().events()),
        extended.digest(),
        first.millis(),
        extended.output() == null ? first.output() : extended.output(),
        null);
  }

  private static FamilyResult newest(FamilyResult family, Verdict extended) {
    return extended.families().stream()
        .filter(other -> other.id().equals(family.id()))
        .findFirst()
        .orElse(family);
  }
}
