package dev.faultline.engine.fleet.mesh;

import dev.faultline.api.Payload;
import dev.faultline.engine.fleet.api.RouteConfig;
import dev.faultline.engine.fleet.api.RouteWeight;
import dev.faultline.sim.kit.OperationCodec;
import java.util.List;
import java.util.stream.IntStream;

/// An operator publishes a configuration, which may be invalid.
///
/// @param weights by the position of the instance
record PublishRoutes(int maxAttempts, List<Integer> weights) implements Payload {

  static final OperationCodec<PublishRoutes> CODEC =
      OperationCodec.of(PublishRoutes.class, "publish {maxAttempts:1..99}[ {weights:-999..999}]*");

  PublishRoutes {
    weights = List.copyOf(weights);
  }

  RouteConfig config(int version, List<String> instances) {
    return new RouteConfig(
        version,
        IntStream.range(0, Math.min(weights.size(), instances.size()))
            .mapToObj(i -> new RouteWeight(instances.get(i), weights.get(i)))
            .toList(),
        maxAttempts);
  }
}
