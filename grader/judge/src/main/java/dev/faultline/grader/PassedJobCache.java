package dev.faultline.grader;

import dev.faultline.grader.hash.Sha256;
import dev.faultline.runner.GradingJob;
import dev.faultline.runner.RunnerReport;
import dev.faultline.runner.ipc.IpcFrame;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/// The results of recent jobs that passed in runners which had run no other submission. A job holds
/// its bytecode and seeds, and runs are deterministic, so running it again would give the same
/// result.
final class PassedJobCache {
  /// A result takes about 10 KB.
  private static final int MAX_ENTRIES = 500;

  private final SequencedMap<Key, GradingJobResult> results = new LinkedHashMap<>();

  private record Key(String jobHash, List<ScenarioFamilySpec> specs) {
    static Key of(GradingJob job, List<ScenarioFamilySpec> specs) {
      byte[] encoded = job.toFrame(IpcFrame.Type.JOB).payload();
      return new Key(Sha256.hex(encoded), specs);
    }
  }

  synchronized Optional<GradingJobResult> find(GradingJob job, List<ScenarioFamilySpec> specs) {
    return Optional.ofNullable(results.get(Key.of(job, specs)));
  }

  synchronized void addIfPassed(
      GradingJob job, List<ScenarioFamilySpec> specs, GradingJobResult result) {
    if (result.last() instanceof RunnerReport.Done
        && result.results().stream().allMatch(Verdict.FamilyResult::passed)) {
      results.putLast(Key.of(job, specs), result);
      if (results.size() > MAX_ENTRIES) {
        results.pollFirstEntry();
      }
    }
  }
}
