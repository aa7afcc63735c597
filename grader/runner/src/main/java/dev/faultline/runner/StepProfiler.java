package dev.faultline.runner;

import dev.faultline.sim.Sentence;
import dev.faultline.sim.metering.CodeProbes;
import dev.faultline.sim.metering.Meter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds the source line on which a run uses the most steps. The steps between two line probes
/// count for the first.
final class StepProfiler {
  /// A line with a smaller share explains nothing.
  private static final int MIN_PERCENT = 5;

  private final List<CompiledClassFile> classes;
  private final long[] stepsByProbe = new long[CodeProbes.MAX_LINES];
  private int lastProbe = -1;
  private long countedSteps;

  StepProfiler(List<CompiledClassFile> classes) {
    this.classes = classes;
  }

  /// Executes `run`, and adds its most expensive line to `message`.
  Sentence appendHotspot(Sentence message, Runnable run) {
    CodeProbes.setProfiler(this::onLine);
    try {
      run.run();
    } finally {
      CodeProbes.setProfiler(null);
    }
    onLine(-1);
    Map<String, Long> stepsByLine = new TreeMap<>();
    for (CompiledClassFile file : classes) {
      ClassProbes probes = file.probes();
      for (int i = 0; i < probes.lines().size(); i++) {
        stepsByLine.merge(
            probes.source() + ":" + probes.lines().get(i),
            stepsByProbe[probes.firstProbe() + i],
            Long::sum);
      }
    }
    return stepsByLine.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .filter(line -> percent(line.getValue()) >= MIN_PERCENT)
        .map(line -> message.withNote("stopped.hotspot", line.getKey(), percent(line.getValue())))
        .orElse(message);
  }

  private void onLine(int probe) {
    // The count is negative while metering is suspended.
    long used = Math.max(countedSteps, Meter.used());
    if (lastProbe >= 0) {
      stepsByProbe[lastProbe] += used - countedSteps;
    }
    countedSteps = used;
    lastProbe = probe;
  }

  private int percent(long steps) {
    return (int) Math.round(100.0 * steps / countedSteps);
  }
}
