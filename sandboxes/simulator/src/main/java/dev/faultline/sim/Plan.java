package dev.faultline.sim;

import java.util.ArrayList;
import java.util.List;

/// Everything that is decided before a run starts: the number of nodes, the client requests, and
/// the faults.
///
/// @param sizes how many there are of each kind of node, in the engine's order
/// @param bounds other size parameters, such as a cache's capacity, in the engine's order; each 1
///   or greater, and an engine must accept smaller values than it planned
/// @param operations the client requests
/// @param faults the faults, and when they stop
public record Plan(
    List<Integer> sizes, List<Integer> bounds, List<Operation> operations, FaultPlan faults) {

  /// The maximum number of nodes. A set of nodes fits in the bits of a `long`.
  public static final int MAX_NODES = 64;

  /// The maximum number of operations.
  public static final int MAX_OPERATIONS = 20_000;

  public Plan {
    sizes = List.copyOf(sizes);
    bounds = List.copyOf(bounds);
    operations = List.copyOf(operations);
    int nodes = 0;
    for (int size : sizes) {
      if (size < 0) {
        throw new IllegalArgumentException("there cannot be " + size + " nodes of a kind");
      }
      nodes = Math.addExact(nodes, size);
    }
    if (nodes < 1 || nodes > MAX_NODES || operations.size() > MAX_OPERATIONS) {
      throw new IllegalArgumentException(
          "a plan has 1 to %d nodes and at most %d operations, not %d and %d"
              .formatted(MAX_NODES, MAX_OPERATIONS, nodes, operations.size()));
    }
    for (int bound : bounds) {
      if (bound < 1) {
        throw new IllegalArgumentException("a bound of " + bound + " is too small");
      }
    }
    for (Operation operation : operations) {
      if (operation.node() >= nodes) {
        throw new IllegalArgumentException(
            "an operation is for node " + operation.node() + " of " + nodes);
      }
    }
  }

  /// A plan without bounds.
  public Plan(List<Integer> sizes, List<Operation> operations, FaultPlan faults) {
    this(sizes, List.of(), operations, faults);
  }

  /// How many nodes there are of the kind `kind`, from 0.
  public int size(int kind) {
    return sizes.get(kind);
  }

  /// How many nodes there are.
  public int nodeCount() {
    return nodeCount(sizes);
  }

  /// The total number of nodes for these sizes.
  public static int nodeCount(List<Integer> sizes) {
    int count = 0;
    for (int size : sizes) {
      count += size;
    }
    return count;
  }

  /// The time from which there are no more faults and no more requests.
  public long quietMicros() {
    long micros = faults.healMicros();
    for (Operation operation : operations) {
      micros = Math.max(micros, operation.atMicros());
    }
    return micros;
  }

  /// A copy with other operations.
  public Plan with(List<Operation> others) {
    return new Plan(sizes, bounds, others, faults);
  }

  /// A copy with other faults.
  public Plan with(FaultPlan others) {
    return new Plan(sizes, bounds, operations, others);
  }

  /// A copy with the bound `index` set to `value`.
  public Plan withBound(int index, int value) {
    List<Integer> others = new ArrayList<>(bounds);
    others.set(index, value);
    return new Plan(sizes, others, operations, faults);
  }
}
