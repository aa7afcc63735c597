package dev.faultline.sim;

import org.jspecify.annotations.Nullable;

/// The source of a run's randomness: the named streams of a seed, or recorded draws. Use it for one
/// run.
public final class RandomSource {

  /// The seed for a program's draws after its recorded ones are used up.
  private static final long PUBLIC_SEED = 0;

  private final long seed;
  private final @Nullable RecordedRandomDraws replayed;
  private final boolean byPosition;
  private final @Nullable RandomDrawRecorder recorder;

  private RandomSource(
      long seed,
      @Nullable RecordedRandomDraws replayed,
      boolean byPosition,
      @Nullable RandomDrawRecorder recorder) {
    this.seed = seed;
    this.replayed = replayed;
    this.byPosition = byPosition;
    this.recorder = recorder;
  }

  /// The streams of `seed`.
  public static RandomSource ofSeed(long seed) {
    return new RandomSource(seed, null, false, null);
  }

  /// The streams of `seed`, with all draws recorded; see {@link #recordedDraws()}.
  public static RandomSource recording(long seed) {
    return new RandomSource(seed, null, false, new RandomDrawRecorder());
  }

  /// These draws, and no seed.
  public static RandomSource of(RecordedRandomDraws draws) {
    return new RandomSource(PUBLIC_SEED, draws, false, null);
  }

  /// Replays `draws`, and records them again.
  ///
  /// @param byPosition whether a recorded delivery applies to the message with the same index on
  ///   its link, rather than the one with the same send time
  public static RandomSource rerecording(RecordedRandomDraws draws, boolean byPosition) {
    return new RandomSource(PUBLIC_SEED, draws, byPosition, new RandomDrawRecorder());
  }

  /// The draws recorded so far.
  public RecordedRandomDraws recordedDraws() {
    if (recorder == null) {
      throw Check.failed("no random draws were recorded");
    }
    return recorder.draws();
  }

  public long seed() {
    return seed;
  }

  /// The draws to replay, or null if a seed is used.
  public @Nullable RecordedRandomDraws script() {
    return replayed;
  }

  /// Whether recorded deliveries are matched by index rather than by time.
  public boolean isByPosition() {
    return byPosition;
  }

  /// The recorder of the draws, or null.
  public @Nullable RandomDrawRecorder log() {
    return recorder;
  }
}
