package dev.faultline.sim.search.checker;

import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.search.ModelCheckResult;
import java.util.random.RandomGenerator;

/// The random numbers of one node. The sequence is the same in every interleaving: the draw count
/// is part of the state, and other values are not explored.
final class ModelCheckNodeRandom implements RandomGenerator {

  private static final RandomStreamName STREAM = RandomStreamName.of("node");
  private static final long PUBLIC_SEED = 0;

  private final ModelCheckNodeContext context;
  private final SeededRandom stream;
  private int drawn;

  ModelCheckNodeRandom(ModelCheckNodeContext context) {
    this.context = context;
    stream = SeededRandom.stream(PUBLIC_SEED, STREAM, context.node());
  }

  int drawn() {
    return drawn;
  }

  @Override
  public long nextLong() {
    context.onUnmodelled(ModelCheckResult.Bound.CHANCE);
    drawn++;
    return stream.nextLong();
  }
}
