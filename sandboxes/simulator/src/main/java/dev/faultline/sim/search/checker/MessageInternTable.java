package dev.faultline.sim.search.checker;

import dev.faultline.api.Payload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Numbers all messages that a search has seen. Equal messages share a number.
final class MessageInternTable {

  private final ObjectStateEncoder encoder;
  private final Map<EncodedStateKey, Message> byKey = new LinkedHashMap<>();
  private final List<Message> messages = new ArrayList<>();
  private final int[] perNode;

  MessageInternTable(ObjectStateEncoder encoder, int nodes) {
    this.encoder = encoder;
    perNode = new int[nodes];
  }

  /// A message.
  ///
  /// @param id its number, from 0
  /// @param slot its number among those to the same node, from 0
  record Message(int id, int slot, int from, int to, Payload payload) {}

  /// The message with this content.
  ///
  /// @param payload an immutable snapshot
  Message message(int from, int to, Payload payload) {
    encoder.begin();
    encoder.word(from);
    encoder.word(to);
    encoder.value(payload);
    EncodedStateKey key = encoder.key();
    Message known = byKey.get(key);
    if (known == null) {
      known = new Message(messages.size(), perNode[to]++, from, to, payload);
      byKey.put(key, known);
      messages.add(known);
    }
    return known;
  }

  Message message(int id) {
    return messages.get(id);
  }
}
