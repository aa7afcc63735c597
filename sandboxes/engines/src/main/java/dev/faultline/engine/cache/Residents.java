package dev.faultline.engine.cache;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What is in a cache, in the order in which it has to leave.
final class Residents {

  private final Map<Long, Entry> entries = new LinkedHashMap<>();
  private final Rule rule;

  /// By rank, none empty; in each by key, in the order of their last requests.
  private final TreeMap<Long, SequencedMap<Long, Entry>> ranks = new TreeMap<>();

  /// An entry.
  ///
  /// @param requests how often it was asked for since it came in, that request included
  /// @param lastRequest the number of the last of them
  record Entry(long key, long requests, long lastRequest) {}

  Residents(Rule rule) {
    this.rule = rule;
  }

  int size() {
    return entries.size();
  }

  @Nullable Entry get(long key) {
    return entries.get(key);
  }

  /// Request `number` is the latest, and the last of so many, 0 or more, for `key`, which comes in
  /// unless it is here.
  void ask(long key, int times, long number) {
    if (times == 0) {
      return;
    }
    Entry before = entries.get(key);
    if (before != null) {
      leaveRank(before);
    }
    Entry now = new Entry(key, before == null ? times : before.requests() + times, number);
    entries.put(key, now);
    ranks.computeIfAbsent(rule.rank(now), _ -> new LinkedHashMap<>()).put(key, now);
  }

  /// Returns what was there, or null.
  @Nullable Entry remove(long key) {
    Entry entry = entries.remove(key);
    if (entry != null) {
      leaveRank(entry);
    }
    return entry;
  }

  private void leaveRank(Entry entry) {
    Map<Long, Entry> rank = Objects.requireNonNull(ranks.get(rule.rank(entry)));
    rank.remove(entry.key());
    if (rank.isEmpty()) {
      ranks.remove(rule.rank(entry));
    }
  }

  /// Who has to leave next.
  ///
  /// @throws java.util.NoSuchElementException when nothing is here
  Entry next() {
    return ranks.sequencedValues().getFirst().sequencedValues().getFirst();
  }

  /// All that is here, who has to leave next last. Of more than `most`, so many from both ends.
  List<Entry> ends(int most) {
    List<Entry> last =
        ranks.descendingMap().values().stream()
            .flatMap(rank -> rank.reversed().values().stream())
            .limit(most)
            .toList();
    if (size() <= most) {
      return last;
    }
    List<Entry> ends = new ArrayList<>(last.subList(0, most / 2));
    Stream<Entry> first = ranks.values().stream().flatMap(rank -> rank.values().stream());
    ends.addAll(first.limit(most - most / 2).toList().reversed());
    return ends;
  }
}
