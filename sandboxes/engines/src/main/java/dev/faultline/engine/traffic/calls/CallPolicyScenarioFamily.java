package dev.faultline.engine.traffic.calls;

import dev.faultline.engine.traffic.api.CallKind;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.adversary.LimitScenarios.Unit;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowRole;
import dev.faultline.sim.flow.QueueingStationHealth;
import dev.faultline.sim.flow.TrafficScript;
import java.util.List;

/// The scenario families of call policies. All but the last have one kind of call, so that a
/// learner can write one strategy at a time.
enum CallPolicyScenarioFamily implements FlowRole.Family {
  READ_DEAD_REPLICA,
  READ_GRAY_REPLICA,
  PAY_IN_DOUBT,
  AUDIT_SINK_DOWN,
  QUOTE_IN_A_HURRY,
  FLUSH_EVERYWHERE,
  SUGGEST_HANGS,
  NOTIFY_BACKLOG,
  READ_TOTAL_OUTAGE,
  SEVEN_KINDS;

  private static final int MIN_RATE = 30;
  private static final int MAX_RATE = 100;
  private static final int MAX_SLOWNESS = 20;

  /// A random script within the task's limits.
  static TrafficScript fuzz(SeededRandom random, boolean isExtended) {
    if (isExtended && random.chance(0.3)) {
      return longOutage(random);
    }
    int seconds = (int) (isExtended ? random.scaled(10, 120) : random.between(8, 18));
    // Reads and notifications have the most rules, and a mix exposes interference between kinds.
    CallKind commonKind = random.chance(0.6) ? CallKind.READ : CallKind.NOTIFY;
    int kind =
        random.chance(0.3)
            ? ServiceChainSimulation.KINDS.indexOf(commonKind)
            : Math.min(
                ServiceChainSimulation.MIXED, random.index(ServiceChainSimulation.MIXED + 2));
    int replicas = (int) random.between(2, 4);
    TrafficScript script =
        TrafficScript.CALM
            .with(ServiceChainSimulation.KIND, kind)
            .with(ServiceChainSimulation.REPLICAS, replicas)
            .with(ServiceChainSimulation.SECONDS, seconds)
            .with(ServiceChainSimulation.RATE, (int) random.scaled(MIN_RATE, MAX_RATE + 1));
    for (long left = random.scaled(2, 4 + seconds / 5); left > 0; left--) {
      int target = random.chance(0.35) ? ServiceChainSimulation.ALL : 1 + random.index(replicas);
      int from = random.chance(0.15) ? 0 : random.index(800 * seconds);
      int millis = (int) random.scaled(random.chance(0.2) ? 50 : 1_000, 700L * seconds);
      script = script.with(anyFault(random, target, from, millis));
    }
    return script;
  }

  @Override
  public TrafficScript script(SeededRandom random) {
    int replicas = (int) random.between(2, 4);
    int one = 1 + random.index(replicas);
    TrafficScript script =
        switch (this) {
          case READ_DEAD_REPLICA ->
              of(CallKind.READ, 50, 7)
                  .with(QueueingStationHealth.DOWN.strikes(one, 1, 500, 3_000))
                  .with(QueueingStationHealth.ERRORS.strikes(one, 100, 3_500, 3_500));
          case READ_GRAY_REPLICA ->
              of(CallKind.READ, 50, 7)
                  .with(QueueingStationHealth.HANG.strikes(one, 1, 500, 3_000))
                  .with(QueueingStationHealth.SLOW.strikes(one, MAX_SLOWNESS, 3_500, 3_500));
          case PAY_IN_DOUBT -> withEachFailure(of(CallKind.PAY, 30, 9), one);
          case AUDIT_SINK_DOWN ->
              withEachFailure(of(CallKind.AUDIT, 30, 9), ServiceChainSimulation.ALL);
          case QUOTE_IN_A_HURRY ->
              of(CallKind.QUOTE, 40, 7)
                  .with(QueueingStationHealth.HANG.strikes(one, 1, 0, 3_000))
                  .with(QueueingStationHealth.DOWN.strikes(one, 1, 3_000, 3_000))
                  .with(
                      QueueingStationHealth.ERRORS.strikes(
                          ServiceChainSimulation.ALL, 100, 6_000, 500));
          case FLUSH_EVERYWHERE -> withEachFailure(of(CallKind.FLUSH, 30, 9), one);
          case SUGGEST_HANGS ->
              withEachFailure(of(CallKind.SUGGEST, 50, 14), ServiceChainSimulation.ALL)
                  .with(
                      QueueingStationHealth.HANG.strikes(
                          ServiceChainSimulation.ALL, 1, 8_500, 300));
          case NOTIFY_BACKLOG -> twoOutages((int) random.scaled(2, 50));
          case READ_TOTAL_OUTAGE ->
              of(CallKind.READ, 80, 26)
                  .with(outage(random, 10_000, 4_000))
                  .with(QueueingStationHealth.DOWN.strikes(one, 1, 14_000, 7_000))
                  .with(
                      QueueingStationHealth.ERRORS.strikes(
                          ServiceChainSimulation.ALL, 60, 21_000, 5_000));
          case SEVEN_KINDS ->
              TrafficScript.CALM
                  .with(ServiceChainSimulation.KIND, ServiceChainSimulation.MIXED)
                  .with(ServiceChainSimulation.RATE, 80)
                  .with(QueueingStationHealth.HANG.strikes(one, 1, 0, 1_500))
                  .with(
                      ServiceChainSimulation.SPIKE.strikes(
                          ServiceChainSimulation.ALL, 300, 2_000, 1_000))
                  .with(outage(random, 1_500, 2_500));
        };
    return script.with(ServiceChainSimulation.REPLICAS, replicas);
  }

  /// `rate` calls of one kind per second.
  static TrafficScript of(CallKind kind, int rate, int seconds) {
    return TrafficScript.CALM
        .with(ServiceChainSimulation.KIND, ServiceChainSimulation.KINDS.indexOf(kind))
        .with(ServiceChainSimulation.RATE, rate)
        .with(ServiceChainSimulation.SECONDS, seconds);
  }

  /// Attempts at `target` time out, fail and are refused in turn; finally all others fail too.
  private static TrafficScript withEachFailure(TrafficScript script, int target) {
    return script
        .with(QueueingStationHealth.HANG.strikes(target, 1, 500, 1_500))
        .with(QueueingStationHealth.ERRORS.strikes(target, 100, 2_000, 500))
        .with(QueueingStationHealth.DOWN.strikes(target, 1, 2_500, 1_000))
        .with(QueueingStationHealth.ERRORS.strikes(ServiceChainSimulation.ALL, 100, 3_000, 500));
  }

  /// A long second outage exposes dropped notifications and unbounded backoff.
  private static TrafficScript twoOutages(int seconds) {
    return withEachFailure(of(CallKind.NOTIFY, 40, 12 + seconds), ServiceChainSimulation.ALL)
        .with(
            QueueingStationHealth.DOWN.strikes(
                ServiceChainSimulation.ALL, 1, 7_500, 1_000 * seconds));
  }

  /// An outage grows or exhausts a policy's backoffs, cooldowns and tokens. Only recovery from a
  /// long one, followed by a second, shows whether the policy still recovers in time.
  private static TrafficScript longOutage(SeededRandom random) {
    CallKind kind = List.of(CallKind.READ, CallKind.SUGGEST, CallKind.NOTIFY).get(random.index(3));
    int seconds = (int) random.between(30, 100);
    TrafficScript script =
        of(kind, (int) random.scaled(MIN_RATE, MAX_RATE + 1), seconds + 20)
            .with(ServiceChainSimulation.REPLICAS, (int) random.between(2, 4))
            .with(outage(random, random.index(2_000), 1_000 * seconds))
            .with(outage(random, 1_000 * (seconds + 10), 2_000));
    return random.chance(0.2)
        ? script.with(ServiceChainSimulation.KIND, ServiceChainSimulation.MIXED)
        : script;
  }

  /// An outage of one or all replicas recurs, lasts long, or comes late.
  static LimitScenarios limits() {
    return LimitScenarios.NONE
        .sized(Unit.FAULTS, 18, (random, count) -> recurring(random, count, 0, 2_000))
        .lasting(105, (random, micros) -> recurring(random, 1, 500, (int) (micros / 1_000)))
        .lasting(105, (random, micros) -> recurring(random, 1, (int) (micros / 1_000), 5_000))
        .secondary();
  }

  private static Plan recurring(SeededRandom random, int count, int from, int millis) {
    int period = millis + 4_000;
    TrafficScript script =
        of(random.pick(ServiceChainSimulation.KINDS), MIN_RATE, (from + count * period) / 1_000 + 6)
            .onAnyDay(random);
    FlowFault fault = outage(random, from, millis);
    int target = random.nextBoolean() ? ServiceChainSimulation.ALL : 1;
    for (int i = 0; i < count; i++) {
      script = script.with(fault.at(target, from + i * period, millis));
    }
    return script.plan();
  }

  private static FlowFault outage(SeededRandom random, int from, int millis) {
    FlowFault.Kind kind =
        List.of(
                QueueingStationHealth.DOWN,
                QueueingStationHealth.HANG,
                QueueingStationHealth.ERRORS,
                QueueingStationHealth.SLOW)
            .get(random.index(4));
    return kind.strikes(ServiceChainSimulation.ALL, kind.amount().usual(), from, millis);
  }

  private static FlowFault anyFault(SeededRandom random, int target, int from, int millis) {
    return switch (random.index(9)) {
      case 0, 1 -> QueueingStationHealth.DOWN.strikes(target, 1, from, millis);
      case 2, 3 -> QueueingStationHealth.HANG.strikes(target, 1, from, millis);
      case 4, 5 ->
          QueueingStationHealth.SLOW.strikes(
              target, (int) random.scaled(2, MAX_SLOWNESS), from, millis);
      case 6 -> QueueingStationHealth.ERRORS.strikes(target, 100, from, millis);
      case 7 ->
          QueueingStationHealth.ERRORS.strikes(target, (int) random.between(10, 95), from, millis);
      default ->
          ServiceChainSimulation.SPIKE.strikes(
              ServiceChainSimulation.ALL,
              (int) random.between(150, 300),
              from,
              Math.min(millis, 2_000));
    };
  }
}
