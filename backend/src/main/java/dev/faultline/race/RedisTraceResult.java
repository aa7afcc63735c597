package dev.faultline.race;

import dev.faultline.engine.cache.policy.Known;
import dev.faultline.engine.cache.replay.TraceName;
import dev.faultline.web.CsvResource;
import java.util.List;

/// The measured result of a real Redis server on a trace. `race/redis.csv` holds what the tests'
/// `RedisRecording` wrote down.
///
/// @param policy such as `allkeys-lru`
/// @param keys how many it kept, on average: it counts bytes
/// @param version of the server
/// @param date when it was recorded
record RedisTraceResult(
    TraceName trace, String policy, int keys, int hits, String version, String date) {

  private static final String FILE = "/race/redis.csv";

  /// All that were recorded.
  static List<RedisTraceResult> all() {
    return CsvResource.rows(FILE).stream().map(RedisTraceResult::of).toList();
  }

  /// The exact policy that Redis comes near to.
  Known exact() {
    return policy.endsWith("lfu") ? Known.LFU : Known.LRU;
  }

  private static RedisTraceResult of(List<String> fields) {
    return new RedisTraceResult(
        TraceName.of(fields.get(0)).orElseThrow(),
        fields.get(1),
        Integer.parseInt(fields.get(2)),
        Integer.parseInt(fields.get(3)),
        fields.get(4),
        fields.get(5));
  }
}
