package dev.faultline.grader;

import dev.faultline.grader.Verdict.FamilyResult;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.search.ModelCheckResult;
import java.util.List;
import java.util.Optional;

/// Decides which families earn their points. A passed family does, with one exception: a model
/// check that *gave up* has shown nothing, so it earns its points only if all families pass. It
/// gives up at a limit, or at a violation that might depend on the clock or on a random number.
final class Scoring {

  private Scoring() {}

  /// The percentage of points earned.
  static int score(List<FamilyResult> results) {
    if (firstFailure(results).isEmpty()) {
      return 100;
    }
    int all = results.stream().mapToInt(FamilyResult::points).sum();
    int earned =
        results.stream()
            .filter(it -> it.passed() && !gaveUp(it))
            .mapToInt(FamilyResult::points)
            .sum();
    return all == 0 ? 0 : earned * 100 / all;
  }

  /// `results`, in which each passed family that earns no points says why.
  static List<FamilyResult> explained(List<FamilyResult> results) {
    return firstFailure(results)
        .map(failed -> Sentence.of("search.no-points", "@family." + failed.id()))
        .map(note -> results.stream().map(it -> withNoteIfGaveUp(it, note)).toList())
        .orElse(results);
  }

  private static Optional<FamilyResult> firstFailure(List<FamilyResult> results) {
    return results.stream().filter(it -> !it.passed()).findFirst();
  }

  private static FamilyResult withNoteIfGaveUp(FamilyResult family, Sentence note) {
    Sentence says = family.says();
    return says != null && gaveUp(family) ? family.withMessage(says.withNote(note)) : family;
  }

  private static boolean gaveUp(FamilyResult family) {
    Verdict.Search search = family.search();
    Sentence says = family.says();
    boolean isFinished =
        says != null && says.key().startsWith(ModelCheckResult.FINISHED_KEY_PREFIX);
    return search != null && !search.isWhole() && !isFinished;
  }
}
