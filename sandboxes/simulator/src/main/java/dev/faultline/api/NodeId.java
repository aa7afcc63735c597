package dev.faultline.api;

import java.util.List;

/// The identity of a node.
///
/// @param index position among all nodes of the run, from 0
public record NodeId(int index) implements Payload, Comparable<NodeId> {
  /// The names of the nodes by index, which the engine binds while a custom exercise runs.
  private static final ScopedValue<List<String>> NAMES = ScopedValue.newInstance();

  public NodeId {
    if (index < 0) {
      throw new IllegalArgumentException(
          "node index " + index + " is negative; the first node is 0");
    }
  }

  @Override
  public int compareTo(NodeId other) {
    return Integer.compare(index, other.index);
  }

  /// In a custom exercise the name in the trace, such as `server1`; otherwise `n` and the index.
  @Override
  public String toString() {
    List<String> names = NAMES.orElse(List.of());
    return index < names.size() ? names.get(index) : "n" + index;
  }
}
