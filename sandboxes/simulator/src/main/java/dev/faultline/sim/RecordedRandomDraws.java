package dev.faultline.sim;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// All random draws of one run, with which it can be repeated without its seed, in full or in part.
///
/// If a run needs more draws than were recorded, it gets defaults: a message that arrives after the
/// minimum delay, a crash that keeps nothing unsynced.
///
/// @param deliveries the outcomes of the messages of each link, in the order in which they were
///   sent; a link is `from * nodeCount + to`. An outcome belongs to the message that is sent at its
///   time, so that it stays with it when others are left out
/// @param randoms what each node drew from its own stream, by node
/// @param survivors how many unsynced writes each crash of a node left, by node
public record RecordedRandomDraws(
    Map<Integer, List<Delivery>> deliveries,
    Map<Integer, List<Long>> randoms,
    Map<Integer, List<Integer>> survivors) {

  /// The draws of a run without randomness.
  public static final RecordedRandomDraws NONE =
      new RecordedRandomDraws(
          Collections.emptyMap(), Collections.emptyMap(), Collections.emptyMap());

  public RecordedRandomDraws {
    deliveries = sorted(deliveries);
    randoms = sorted(randoms);
    survivors = sorted(survivors);
  }

  /// How many there are, of all kinds.
  public int size() {
    return size(deliveries) + size(randoms) + size(survivors);
  }

  private static <T> int size(Map<Integer, List<T>> lists) {
    return lists.values().stream().mapToInt(List::size).sum();
  }

  private static <T> Map<Integer, T> sorted(Map<Integer, T> map) {
    return Collections.unmodifiableMap(new TreeMap<>(map));
  }

  /// A copy in which all ordinary messages have the minimum delay.
  public RecordedRandomDraws withEqualDelays(NetworkModel network) {
    Map<Integer, List<Delivery>> equalized = new LinkedHashMap<>();
    deliveries.forEach((link, all) ->
        equalized.put(
            link,
            all.stream()
                .map(delivery ->
                    delivery.isOrdinary(network) ? delivery.withMinDelay(network) : delivery)
                .toList()));
    return new RecordedRandomDraws(equalized, randoms, survivors);
  }

  /// A copy in which programs draw from a public stream.
  public RecordedRandomDraws withoutRandoms() {
    return new RecordedRandomDraws(deliveries, Collections.emptyMap(), survivors);
  }

  /// A copy with at most `count` random numbers for each node.
  public RecordedRandomDraws withFirstRandoms(int count) {
    Map<Integer, List<Long>> first = new LinkedHashMap<>(randoms);
    first.replaceAll((_, draws) -> draws.stream().limit(count).toList());
    return new RecordedRandomDraws(deliveries, first, survivors);
  }

  /// The outcome of one message, before targeted faults, partitions and gray failures are applied.
  ///
  /// @param sentMicros when it was sent
  /// @param delayMicros how long it takes
  /// @param lost whether it is lost on the way
  /// @param overtakes whether it need not wait for those that were sent before it
  /// @param duplicateDelayMicros after how long a second copy arrives; {@link #NO_DUPLICATE} where
  ///   there is none
  public record Delivery(
      long sentMicros,
      long delayMicros,
      boolean lost,
      boolean overtakes,
      long duplicateDelayMicros) {

    /// There is no second copy.
    public static final long NO_DUPLICATE = -1;

    /// A message that is neither lost, reordered nor duplicated.
    public static Delivery ordinary(long sentMicros, long delayMicros) {
      return new Delivery(sentMicros, delayMicros, false, false, NO_DUPLICATE);
    }

    /// The same message as an ordinary one with the minimum delay.
    public Delivery withMinDelay(NetworkModel network) {
      return ordinary(sentMicros, network.minDelayMicros());
    }

    /// Whether it is delivered once, in order and within the normal delay of `network`.
    public boolean isOrdinary(NetworkModel network) {
      return !lost
          && !overtakes
          && duplicateDelayMicros == NO_DUPLICATE
          && delayMicros <= network.maxDelayMicros();
    }
  }
}
