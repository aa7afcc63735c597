package dev.faultline.debugger.observation;

import dev.faultline.debugger.DescribedTrace;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Fault;
import dev.faultline.sim.RecordedRandomDraws;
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
    replay.plan().faults().faults().forEach(it -> counts.merge(kind(it), 1, Integer::sum));
    replay.draws().deliveries().values().stream()
        .flatMap(List::stream)
        .forEach(it -> counts.merge(kind(it), 1, Integer::sum));
    counts.remove("");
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

  private static String kind(RecordedRandomDraws.Delivery delivery) {
    if (delivery.lost()) {
      return "loss";
    }
    return delivery.duplicateDelayMicros() >= 0 ? "duplicate" : delivery.overtakes() ? "delay" : "";
  }

  private static String kind(Fault fault) {
    return switch (fault) {
      case Fault.Crash _, Fault.CrashAtIo _, Fault.Kill _, Fault.FailStop _ -> "crash";
      case Fault.Pause _ -> "pause";
      case Fault.Targeted it -> kind(it.fault());
      // The shrinker's placeholder matches no message.
      case Fault.Hold it -> it.type().equals("none") ? "" : "delay";
      case Fault.Gray _ -> "slow";
      case Fault.Lose _ -> "loss";
      case Fault.Cut _, Fault.Partition _ -> "partition";
      case Fault.Skew _, Fault.Jump _ -> "clock";
      case Fault.LoseWrites _, Fault.TearPut _ -> "disk";
    };
  }
}
