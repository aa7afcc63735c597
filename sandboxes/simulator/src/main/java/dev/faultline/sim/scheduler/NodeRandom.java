package dev.faultline.sim.scheduler;

import dev.faultline.sim.RandomDrawRecorder;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.SeededRandom;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The random numbers of one node, when they are replayed or recorded.
final class NodeRandom implements RandomGenerator {

  private static final RandomStreamName STREAM = RandomStreamName.of("node");

  private final SeededRandom stream;
  private final int node;
  private final List<Long> script;
  private final @Nullable RandomDrawRecorder log;
  private int replayed;

  private NodeRandom(
      SeededRandom stream, int node, List<Long> script, @Nullable RandomDrawRecorder log) {
    this.stream = stream;
    this.node = node;
    this.script = script;
    this.log = log;
  }

  /// The generator for `node`; the plain stream if nothing is replayed or recorded.
  static RandomGenerator of(RandomSource source, int node) {
    SeededRandom stream = SeededRandom.stream(source.seed(), STREAM, node);
    RecordedRandomDraws script = source.script();
    if (script == null && source.log() == null) {
      return stream;
    }
    List<Long> recorded =
        script == null ? List.of() : script.randoms().getOrDefault(node, List.of());
    return new NodeRandom(stream, node, recorded, source.log());
  }

  @Override
  public long nextLong() {
    long draw = replayed < script.size() ? script.get(replayed++) : stream.nextLong();
    if (log != null) {
      log.recordRandom(node, draw);
    }
    return draw;
  }
}
