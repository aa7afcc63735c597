package dev.faultline.grader;

import dev.faultline.runner.ClassProbes;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.runner.RunnerReport;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Computes the source lines of a submission that no run executed.
final class LineCoverage {
  private LineCoverage() {}

  /// The lines in the order of their files' names and their numbers. A line that holds several
  /// probes, such as one with a lambda, counts as executed if any of them was reached.
  ///
  /// @return null if the runners did not report coverage
  static @Nullable List<Verdict.SourceLine> unexecuted(
      List<CompiledClassFile> classes, List<RunnerReport.FamilyEnded> families) {
    BitSet reached = new BitSet();
    families.forEach(family -> reached.or(family.lines()));
    if (reached.isEmpty()) {
      return null;
    }
    Map<Verdict.SourceLine, Boolean> isExecuted =
        new TreeMap<>(
            Comparator.comparing(Verdict.SourceLine::file)
                .thenComparingInt(Verdict.SourceLine::line));
    for (CompiledClassFile file : classes) {
      ClassProbes probes = file.probes();
      for (int i = 0; i < probes.lines().size(); i++) {
        var line = new Verdict.SourceLine(probes.source(), probes.lines().get(i).intValue());
        isExecuted.merge(line, reached.get(probes.firstProbe() + i), Boolean::logicalOr);
      }
    }
    isExecuted.values().removeIf(Boolean::booleanValue);
    return List.copyOf(isExecuted.keySet());
  }
}
