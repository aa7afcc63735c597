package dev.faultline.check.isolation;

import static dev.faultline.check.isolation.IsolationPhenomenon.G0;
import static dev.faultline.check.isolation.IsolationPhenomenon.G1A;
import static dev.faultline.check.isolation.IsolationPhenomenon.G1B;
import static dev.faultline.check.isolation.IsolationPhenomenon.G1C;
import static dev.faultline.check.isolation.IsolationPhenomenon.G2;
import static dev.faultline.check.isolation.IsolationPhenomenon.G2_ITEM;
import static dev.faultline.check.isolation.IsolationPhenomenon.G_NONADJACENT;
import static dev.faultline.check.isolation.IsolationPhenomenon.OWN_WRITE;

import java.util.List;

/// An isolation level, defined by the phenomena that it forbids.
public enum IsolationLevel {
  READ_UNCOMMITTED("PL-1"),
  READ_COMMITTED("PL-2"),
  /// Each transaction could have read one snapshot, and no two that wrote the same key overlapped.
  SNAPSHOT_ISOLATION("PL-SI"),
  REPEATABLE_READ("PL-2.99"),
  SERIALIZABLE("PL-3");

  private final String code;

  IsolationLevel(String code) {
    this.code = code;
  }

  /// Adya's name for it.
  public String code() {
    return code;
  }

  /// The phenomena that this level forbids.
  public List<IsolationPhenomenon> forbidden() {
    return switch (this) {
      case READ_UNCOMMITTED -> List.of(OWN_WRITE, G0);
      case READ_COMMITTED -> List.of(OWN_WRITE, G0, G1A, G1B, G1C);
      case SNAPSHOT_ISOLATION -> List.of(OWN_WRITE, G0, G1A, G1B, G1C, G_NONADJACENT);
      case REPEATABLE_READ -> List.of(OWN_WRITE, G0, G1A, G1B, G1C, G2_ITEM);
      case SERIALIZABLE -> List.of(OWN_WRITE, G0, G1A, G1B, G1C, G2);
    };
  }
}
