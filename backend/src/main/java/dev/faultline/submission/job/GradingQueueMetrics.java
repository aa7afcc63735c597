package dev.faultline.submission.job;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/// Publishes the length and age of the queue. The values are the cluster's, the same on each node.
@Component
final class GradingQueueMetrics {

  GradingQueueMetrics(GradingQueueReader queue, MeterRegistry registry) {
    for (GradingJobKind kind : GradingJobKind.values()) {
      Map<String, Function<GradingQueueReader.QueueCounts, Number>> gauges =
          Map.of(
              "waiting", GradingQueueReader.QueueCounts::waiting,
              "running", GradingQueueReader.QueueCounts::running,
              "set.aside", GradingQueueReader.QueueCounts::setAside,
              "oldest.seconds", counts -> counts.oldest().toSeconds());
      gauges.forEach((name, value) ->
          Gauge.builder("faultline.queue." + name, () -> value.apply(queue.counts(kind)))
              .tag("kind", kind.name().toLowerCase(Locale.ROOT))
              .register(registry));
    }
  }
}
