package dev.faultline.course;

import dev.faultline.coursework.ItemKey;
import dev.faultline.coursework.ItemKind;

/// One thing to solve in an assignment.
///
/// @param id such as `paxos/acceptor`
public record AssignmentItem(ItemKind kind, String id, int points) {

  public ItemKey key() {
    return new ItemKey(kind, id);
  }
}
