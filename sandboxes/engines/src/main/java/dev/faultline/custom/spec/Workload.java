package dev.faultline.custom.spec;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// The operations of some clients or local callers.
///
/// An operation is a record of the package `api` whose components are `int`, `long`, `boolean`,
/// `String`, enums, such records, or one final `List` of these. The fuzzer and the shrinker move
/// and remove operations, so any subset in any order must be valid.
public interface Workload {
  /// Adds an operation that is answered with a `reply`. Each call adds an equally likely choice.
  <T extends Record & Payload> Workload send(
      Class<T> type, Class<? extends Payload> reply, Function<RandomGenerator, T> generator);

  /// Adds a local operation without a reply.
  <T extends Record & Payload> Workload send(Class<T> type, Function<RandomGenerator, T> generator);

  /// The clients, or the locally called nodes.
  default Nodes nodes() {
    throw new UnsupportedOperationException("Workload.nodes is not implemented");
  }

  /// The client, or the locally called node, at `position`, from 0.
  NodeId get(int position);
}
