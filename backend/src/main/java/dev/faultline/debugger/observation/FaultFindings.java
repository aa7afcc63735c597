package dev.faultline.debugger.observation;

import dev.faultline.debugger.DescribedTrace;
import dev.faultline.sim.Engines;
import dev.faultline.sim.FaultCategory;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceEvent.Kind;
import dev.faultline.sim.replay.ReplayableRun;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The faults that remain in a run after shrinking.
final class FaultFindings {
  private FaultFindings() {}

  /// @param isMinimal whether the shrinker has tried to remove each fault
  static Optional<Finding> of(
      RunDependencies run, ReplayableRun replay, boolean isMinimal, ObservationWriter texts) {
    Map<String, Integer> counts = new TreeMap<>();
    for (FaultCategory it : FaultCategory.in(replay.plan(), replay.draws())) {
      counts.merge(it == FaultCategory.FAIL_STOP ? "crash" : it.id(), 1, Integer::sum);
    }
    List<Integer> faults =
        Stream.of(Kind.CRASH, Kind.DUPLICATE, Kind.LOSE)
            .flatMap(it -> run.eventsOf(it).reversed().stream().limit(1))
            .toList();
    if (counts.isEmpty()) {
      boolean isDistributed =
          Engines.isCustom(run.described.trace().engine())
              || run.last(it -> it.handles(Kind.DELIVER) && it.handler().endsWith(")")).isPresent();
      // A replay does not say which delays are normal, and an engine may have faults of its own.
      return run.eventsOf(Kind.DELIVER).stream()
          .map(run.events::get)
          .filter(it -> faults.isEmpty() && it.cause() >= 0 && isDistributed)
          .map(it -> it.timeMicros() - run.events.get(it.cause()).timeMicros())
          .max(Comparator.naturalOrder())
          .map(it -> new Finding(0, Sentence.of("faultless", DescribedTrace.time(it)), List.of()));
    }
    String list =
        texts.list(
            counts.entrySet().stream()
                .map(it -> texts.format("fault." + it.getKey(), it.getValue())));
    return Optional.of(
        new Finding(
            0,
            Sentence.of(isMinimal ? "faults.minimal" : "faults", list),
            List.of(),
            "",
            faults.stream().limit(1).toList()));
  }
}
