package dev.faultline.engine.spring.redis;

import java.util.List;
import java.util.Map;

/// The keys of one run. They are in an [InMemoryRedis], except in comparisons with a real server.
public interface RedisStore {

  /// Runs `EVAL` or one of the [RedisCommands], and returns the reply in Redis's protocol.
  byte[] execute(List<byte[]> command);

  void clear();

  /// The text of each key's value, which only illustrates a run.
  Map<String, String> state();
}
