package dev.faultline.course;

import dev.faultline.coursework.ItemKey;
import dev.faultline.coursework.ItemKind;
import java.math.BigDecimal;

/// One thing to solve in an assignment.
///
/// @param id such as `paxos/acceptor`
public record AssignmentItem(ItemKind kind, String id, double points) {

  public ItemKey key() {
    return new ItemKey(kind, id);
  }

  public BigDecimal shownPoints() {
    return GradeNumbers.plain(points);
  }
}
