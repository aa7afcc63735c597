package dev.faultline.engine.remote;

import org.jspecify.annotations.Nullable;

/// A call, as its client numbers it: each does so for itself.
record CallNumber(int client, int id) {

  /// Asked for each message, where a record's own is slow.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CallNumber it && client == it.client && id == it.id;
  }

  @Override
  public int hashCode() {
    return 31 * id + client;
  }
}
