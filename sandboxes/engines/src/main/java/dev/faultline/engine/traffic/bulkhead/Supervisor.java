package dev.faultline.engine.traffic.bulkhead;

import dev.faultline.engine.traffic.api.Bulkhead;
import dev.faultline.engine.traffic.api.Bulkhead.Remedy;
import dev.faultline.sim.Misuse;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.flow.Failure;
import dev.faultline.sim.flow.Fate;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.Health;
import dev.faultline.sim.flow.Request;
import dev.faultline.sim.flow.Station;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// Makes the round of the modules, and restarts what the strategy says or what has died.
final class Supervisor {

  private static final long ROUND_MICROS = 100 * Flow.MILLI;
  private static final long MODULE_RESTART_MICROS = 300 * Flow.MILLI;
  private static final long PROCESS_RESTART_MICROS = 3 * Flow.SECOND;
  private static final int NEARLY_FULL_PERCENT = 75;

  private final Flow flow;
  private final Bulkhead bulkhead;
  private final Station pool;
  private final List<ShopModule> modules;
  private final List<Failure.Step> restarts = new ArrayList<>();

  Supervisor(Flow flow, Bulkhead bulkhead, Station pool, List<ShopModule> modules) {
    this.flow = flow;
    this.bulkhead = bulkhead;
    this.pool = pool;
    this.modules = modules;
  }

  /// Makes rounds until the run is over.
  void watch() {
    flow.after(ROUND_MICROS, this::round);
  }

  /// Those that the strategy has ordered, the earliest first.
  List<Failure.Step> restarts() {
    return restarts;
  }

  private void round() {
    modules.forEach(module -> module.age(ROUND_MICROS));
    int used = modules.stream().mapToInt(ShopModule::memoryPercent).sum();
    if (used >= 100) {
      die();
    } else if (pool.health().is(Health.WELL)) {
      pool.badge(used >= NEARLY_FULL_PERCENT ? "badge.memory-low" : "");
    }
    for (ShopModule module : modules) {
      if (!module.isRestarting()) {
        inspect(module);
      }
    }
    watch();
  }

  private void die() {
    ShopModule hog = Collections.max(modules, Comparator.comparingInt(ShopModule::memoryPercent));
    long now = flow.nowMicros();
    Sentence says =
        Sentence.of(
            "bulkhead.out-of-memory", Flow.seconds(now), Shop.name(hog.index), hog.memoryPercent());
    List<Request> open = flow.requests().stream().filter(it -> it.fate() == Fate.OPEN).toList();
    flow.broke(new Failure(BulkheadProperty.MEMORY_LASTS, now, says, open));
    restartAll();
  }

  private void inspect(ShopModule module) {
    switch (flow.ask("inspect", () -> remedy(module))) {
      case KEEP -> {}
      case RESTART_MODULE -> {
        note("bulkhead.restarts-module", module);
        module.restart(
            MODULE_RESTART_MICROS,
            module.hasReasonToRestart() ? Loss.Cause.NOBODYS_FAULT : Loss.Cause.NEEDLESS_RESTART);
      }
      case RESTART_ALL -> {
        note("bulkhead.restarts-all", module);
        restartAll();
      }
    }
  }

  private Remedy remedy(ShopModule module) {
    Remedy remedy =
        bulkhead.inspect(
            module.index, module.faultsInARow, module.memoryPercent(), flow.nowMicros());
    if (remedy == null) {
      throw new Misuse("no-remedy", "a remedy is never null");
    }
    return remedy;
  }

  private void note(String key, ShopModule module) {
    Sentence says =
        Sentence.of(key, Shop.name(module.index), module.faultsInARow, module.memoryPercent());
    restarts.add(new Failure.Step(flow.nowMicros(), says));
  }

  private void restartAll() {
    pool.health(ShopModule.RESTARTING);
    pool.badge("badge.module-restarting");
    flow.after(PROCESS_RESTART_MICROS, () -> pool.health(Health.WELL));
    modules.forEach(module -> module.restart(PROCESS_RESTART_MICROS, Loss.Cause.PROCESS_RESTART));
  }
}
