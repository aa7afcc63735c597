package dev.faultline.engine.web.session;

import dev.faultline.api.Payload;
import dev.faultline.engine.web.api.Crypto;
import dev.faultline.engine.web.api.SharedStore;
import dev.faultline.engine.web.api.WebContext;
import java.util.List;
import java.util.Optional;

/// A server's context with its own copy of the sessions in place of the shared store. The server
/// sees its own writes immediately, and those of other servers after five seconds.
///
/// @param writes the writes of all servers that replicate to each other, oldest first
record SessionReplicaContext(String server, List<ReplicatedWrite> writes, WebContext shared)
    implements WebContext, SharedStore {

  static final long LAG_MILLIS = 5_000;

  /// @param value empty for a deletion
  record ReplicatedWrite(String server, long atMillis, String key, Optional<Payload> value) {}

  @Override
  public Optional<Payload> get(String key) {
    return writes.reversed().stream()
        .filter(write -> write.key().equals(key))
        .filter(it -> it.server().equals(server) || it.atMillis() + LAG_MILLIS <= nowMillis())
        .findFirst()
        .flatMap(ReplicatedWrite::value);
  }

  @Override
  public void put(String key, Payload value) {
    writes.add(new ReplicatedWrite(server, nowMillis(), key, Optional.of(value)));
  }

  @Override
  public void remove(String key) {
    writes.add(new ReplicatedWrite(server, nowMillis(), key, Optional.empty()));
  }

  @Override
  public List<String> keys(String prefix) {
    return writes.stream()
        .map(ReplicatedWrite::key)
        .distinct()
        .filter(key -> key.startsWith(prefix) && get(key).isPresent())
        .sorted()
        .toList();
  }

  @Override
  public SharedStore store() {
    return this;
  }

  @Override
  public long nowMillis() {
    return shared.nowMillis();
  }

  @Override
  public long nowSeconds() {
    return shared.nowSeconds();
  }

  @Override
  public Crypto crypto() {
    return shared.crypto();
  }

  @Override
  public void log(String line) {
    shared.log(line);
  }
}
