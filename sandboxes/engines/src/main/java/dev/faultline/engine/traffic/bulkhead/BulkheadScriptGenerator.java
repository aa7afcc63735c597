package dev.faultline.engine.traffic.bulkhead;

import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.adversary.LimitScenarios.Unit;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.QueueingStationHealth;
import dev.faultline.sim.flow.TrafficScript;
import java.util.ArrayList;
import java.util.List;

/// Generates random scripts of consecutive and overlapping faults. Every script is fair, since
/// [ModuleFaultPeriods] requires nothing while too many modules are faulty.
final class BulkheadScriptGenerator {

  private enum Episode {
    STALL,
    STALL_UNDER_LOAD,
    SPIKE,
    CRASH,
    LEAK,
    BAD_INPUT
  }

  private static final int MODULES = MonolithParameters.MODULES.size();

  /// Traffic spikes are the most expensive to simulate, so episodes limit their length.
  private static final int MAX_SPIKE_MILLIS = 4_000;

  /// No episode begins so near the end.
  private static final int TAIL_MILLIS = 4_000;

  private final SeededRandom random;

  BulkheadScriptGenerator(SeededRandom random) {
    this.random = random;
  }

  TrafficScript script(boolean isExtended) {
    return isExtended && random.chance(0.3)
        ? worstPair()
        : episodes(isExtended && random.chance(0.3));
  }

  /// One fault of a module recurs, lasts long, or comes late.
  static LimitScenarios limits() {
    return LimitScenarios.NONE
        .sized(Unit.FAULTS, 18, (random, count) -> recurring(random, count, 0, 2_000))
        .lasting(110, (random, micros) -> recurring(random, 1, 500, (int) (micros / 1_000)))
        .lasting(110, (random, micros) -> recurring(random, 1, (int) (micros / 1_000), 2_000))
        .secondary();
  }

  private static Plan recurring(SeededRandom random, int count, int from, int length) {
    FlowFault.Kind kind =
        random.pick(
            List.of(QueueingStationHealth.HANG, MonolithParameters.CRASH, MonolithParameters.LEAK));
    int module = random.index(MODULES);
    int period = length + TAIL_MILLIS;
    TrafficScript script = TrafficScript.CALM.onAnyDay(random).with(MonolithParameters.WORKERS, 60);
    for (int i = 0; i < count; i++) {
      script = script.with(kind.strikes(module, kind.amount().usual(), from + i * period, length));
    }
    return script.with(MonolithParameters.SECONDS, (from + count * period) / 1_000 + 4).plan();
  }

  /// Two concurrent kinds of fault, as severe and in as many modules as the task allows, for a
  /// whole run in the smallest pool. Episodes seldom last until a small, steady loss has added up.
  private TrafficScript worstPair() {
    int seconds = scaled(16, 30);
    TrafficScript script =
        TrafficScript.CALM
            .with(MonolithParameters.WORKERS, 60)
            .with(MonolithParameters.SECONDS, seconds);
    int one = random.index(MODULES);
    int other = (one + 1 + random.index(MODULES - 1)) % MODULES;
    int from = random.index(1_000);
    int length = seconds * 1_000 - TAIL_MILLIS - from;
    List<FlowFault.Kind> kinds = new ArrayList<>(MonolithParameters.FAULTS);
    for (int i = 0; i < 2; i++) {
      FlowFault.Kind kind = kinds.remove(random.index(kinds.size()));
      int max = kind.amount().stops().getLast();
      script =
          kind.equals(MonolithParameters.LEAK) || kind.equals(MonolithParameters.BAD_INPUT)
              ? BulkheadScenarioFamily.everywhere(script, kind, max, from, length)
              : script
                  .with(kind.strikes(one, max, from, length))
                  .with(kind.strikes(other, max, from, length));
    }
    boolean hasSpike = !kinds.contains(MonolithParameters.SPIKE);
    // With few requests, what a strategy knows of a module is stale.
    return hasSpike ? script : script.with(MonolithParameters.LOAD, scaled(25, 100));
  }

  /// Half of all episodes affect one module, and half are of one kind, which exposes a counter that
  /// is never reset.
  private TrafficScript episodes(boolean isLong) {
    int workers = random.chance(0.4) ? 60 : BulkheadScenarioFamily.pool(random, isLong ? 120 : 400);
    int seconds = isLong ? scaled(30, 120) : scaled(6, 6 + 1_200 / workers);
    TrafficScript script =
        TrafficScript.CALM
            .with(MonolithParameters.WORKERS, workers)
            .with(MonolithParameters.SECONDS, seconds)
            .with(MonolithParameters.LOAD, random.chance(0.7) ? 100 : scaled(25, 100));
    int hotModule = random.index(MODULES);
    Episode mainKind = episode();
    int last = seconds * 1_000 - TAIL_MILLIS;
    int from = random.index(1_000);
    while (from < last && script.faults().size() + MODULES <= TrafficScript.MAX_TROUBLES) {
      int length = random.chance(0.2) ? 1 + random.index(last - from) : scaled(200, 5_000);
      int module = random.chance(0.5) ? hotModule : random.index(MODULES);
      script = add(script, random.chance(0.5) ? mainKind : episode(), module, from, length);
      from += random.chance(0.3) ? random.index(length) : length + scaled(2_000, 6_000);
    }
    return script;
  }

  private TrafficScript add(
      TrafficScript script, Episode episode, int module, int from, int length) {
    return switch (episode) {
      case STALL -> script.with(stall(module, from, length));
      case STALL_UNDER_LOAD -> {
        TrafficScript one = stallUnderLoad(script, module, from, length);
        yield random.chance(0.5) ? one : stallUnderLoad(one, random.index(MODULES), from, length);
      }
      case SPIKE -> script.with(spike(module, from, Math.max(length, MAX_SPIKE_MILLIS / 2)));
      case CRASH -> script.with(MonolithParameters.CRASH.strikes(module, 1, from, length));
      case LEAK -> spread(script, MonolithParameters.LEAK, module, from, length);
      case BAD_INPUT -> spread(script, MonolithParameters.BAD_INPUT, module, from, length);
    };
  }

  private TrafficScript stallUnderLoad(TrafficScript script, int module, int from, int length) {
    return script.with(stall(module, from, length)).with(spike(module, from, length));
  }

  private FlowFault stall(int module, int from, int length) {
    return random.chance(0.5)
        ? QueueingStationHealth.HANG.strikes(module, 1, from, length)
        : QueueingStationHealth.SLOW.strikes(module, scaled(2, 100), from, length);
  }

  private FlowFault spike(int module, int from, int length) {
    return MonolithParameters.SPIKE.strikes(
        module, scaled(5, 40), from, Math.min(length, MAX_SPIKE_MILLIS));
  }

  private TrafficScript spread(
      TrafficScript script, FlowFault.Kind kind, int module, int from, int length) {
    int amount = 1 + random.index(kind.amount().stops().getLast());
    return random.chance(0.5)
        ? script.with(kind.strikes(module, amount, from, length))
        : BulkheadScenarioFamily.everywhere(script, kind, amount, from, length);
  }

  private Episode episode() {
    List<Episode> all = List.of(Episode.values());
    return all.get(random.index(all.size()));
  }

  private int scaled(int min, int max) {
    return (int) random.scaled(min, max);
  }
}
