package api;

import dev.faultline.api.Payload;

/// The records of the tests of consistency checks.
public interface CheckedStore {
  sealed interface Op extends Payload {
    int key();
  }

  record Append(int key, String text) implements Op {}

  record Get(int key) implements Op {}

  record Value(String text) implements Payload {}

  record Applied(int index, String text) implements Payload {}
}
