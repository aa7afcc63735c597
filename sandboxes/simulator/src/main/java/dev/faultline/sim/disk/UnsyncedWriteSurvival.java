package dev.faultline.sim.disk;

import dev.faultline.sim.RandomDrawRecorder;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.SeededRandom;
import java.util.List;

/// Draws how many unsynced writes survive each crash of one node: usually none, and in one crash of
/// four some of the oldest.
public final class UnsyncedWriteSurvival {

  private static final RandomStreamName STREAM = RandomStreamName.of("disk");

  private final RandomSource source;
  private final int node;
  private final SeededRandom stream;
  private int replayed;

  public UnsyncedWriteSurvival(RandomSource source, int node) {
    this.source = source;
    this.node = node;
    stream = SeededRandom.stream(source.seed(), STREAM, node);
  }

  /// How many of `atRisk` unsynced writes outlive the next crash.
  int nextSurvivorCount(int atRisk) {
    int count = draw(atRisk);
    RandomDrawRecorder recorder = source.log();
    if (recorder != null) {
      recorder.recordSurvivors(node, count);
    }
    return count;
  }

  private int draw(int atRisk) {
    RecordedRandomDraws draws = source.script();
    if (draws == null) {
      boolean keepsSome = atRisk > 0 && stream.index(4) == 0;
      return keepsSome ? 1 + stream.index(atRisk) : 0;
    }
    List<Integer> recorded = draws.survivors().getOrDefault(node, List.of());
    return replayed < recorded.size() ? Math.min(recorded.get(replayed++), atRisk) : 0;
  }
}
