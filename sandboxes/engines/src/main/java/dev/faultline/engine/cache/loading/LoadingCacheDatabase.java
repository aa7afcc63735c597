package dev.faultline.engine.cache.loading;

import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.flow.CallOutcome;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowRequest;
import dev.faultline.sim.flow.QueueingStation;
import dev.faultline.sim.flow.QueueingStationCall;
import java.util.function.Consumer;

/// The database station. Its faults differ from those of `QueueingStationHealth`: slow loads vary
/// in duration, so they complete out of order, and errors occur after the work is done.
final class LoadingCacheDatabase {

  private static final long LINK_MICROS = 250;

  private final Flow flow;
  private final QueueingStation station;
  private final long loadMicros;
  private final SeededRandom random;
  private int slowdown;
  private int errorPercent;

  LoadingCacheDatabase(Flow flow, LoadingCacheWorkload.Source source, int column) {
    this.flow = flow;
    loadMicros = source.loadMicros();
    random = flow.random("database", 0);
    station =
        flow.station(Sentence.of("station.loading.database"), column)
            .workers(source.workers())
            .queueSize(source.queueSize())
            .link(LINK_MICROS)
            .then(this::finish);
    flow.onFaultChange(this::applyFaults);
  }

  void call(QueueingStation from, FlowRequest cause, Consumer<QueueingStationCall> caller) {
    long workMicros = slowdown > 1 ? random.between(loadMicros, slowdown * loadMicros) : loadMicros;
    from.call(station, cause, workMicros, caller);
  }

  private void finish(QueueingStationCall call) {
    call.finish(
        errorPercent > 0 && random.index(100) < errorPercent
            ? CallOutcome.FAILED
            : CallOutcome.SERVED);
  }

  private void applyFaults() {
    slowdown = amount(LoadingCacheParameters.SLOW);
    errorPercent = amount(LoadingCacheParameters.ERRORS);
    String slow = slowdown > 1 ? "badge.loading.slow" : "";
    station.badge(errorPercent > 0 ? "badge.loading.errors" : slow);
  }

  private int amount(FlowFault.Kind kind) {
    return flow.script().amount(kind, 0, flow.nowMicros());
  }
}
