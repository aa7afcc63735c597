package dev.faultline.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.gossip.api.Gossip;
import dev.faultline.engine.gossip.api.GossipContext;
import dev.faultline.engine.remote.api.ClientContext;
import dev.faultline.engine.remote.api.RemoteCall;
import dev.faultline.engine.remote.api.Reply;
import dev.faultline.engine.remote.api.Request;
import dev.faultline.engine.remote.api.ServerContext;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.metering.Meter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/// A run that uses up its budget only because it makes no progress is reported as a liveness
/// failure. Strategies are not metered here, so they charge the meter themselves.
class StalledRunTest {

  private static final int BUDGET = 1_000_000;

  /// Never sends a write to its peers.
  private record Silent(Map<String, String> values, LongConsumer work) implements Gossip {

    @Override
    public void put(String key, String value, GossipContext context) {
      values.put(key, value);
    }

    @Override
    public void delete(String key, GossipContext context) {
      values.remove(key);
    }

    @Override
    public Optional<String> get(String key) {
      return Optional.ofNullable(values.get(key));
    }

    @Override
    public void onTick(GossipContext context) {
      work.accept(context.nowMicros());
    }

    @Override
    public void onMessage(NodeId from, Payload message, GossipContext context) {}
  }

  /// Polls every millisecond, and never sends its request.
  private static final class Polling implements RemoteCall {

    @Override
    public void onCall(Request request, ClientContext context) {
      onTimer(request, context);
    }

    @Override
    public void onTimer(Payload tag, ClientContext context) {
      Meter.tick(context.nowMicros() > 300_000 ? BUDGET / 400 : 0);
      context.setTimer(1_000, tag);
    }

    @Override
    public void onRequest(NodeId client, Request request, ServerContext context) {}

    @Override
    public void onReply(Reply reply, ClientContext context) {}
  }

  @Test
  void gossipThatRunsOutOfStepsWhileItsNodesDifferDoesNotConverge() {
    RunOutcome outcome = gossip(_ -> Meter.tick(BUDGET / 2_000));

    assertViolation(outcome, "gossip", "converges", "No convergence: ", "没有收敛：");
  }

  @Test
  void runningOutOfMemoryIsReportedTheSameWay() {
    RunOutcome outcome = gossip(_ -> Meter.tick(0, 8_000));

    assertViolation(outcome, "gossip", "converges", "No convergence: ", "没有收敛：");
  }

  @Test
  void otherEnginesNameTheLivenessPropertyThatIsStillOpen() {
    RunOutcome outcome = run("remote", new Scenario("call", "calm", 1), Polling::new);

    assertViolation(outcome, "remote", "answered", "No progress: ", "没有进展：");
  }

  @Test
  void endlessCallbackLateInTheRunIsStillOutOfSteps() {
    RunOutcome outcome = gossip(now -> Meter.tick(now > 15_000_000 ? BUDGET : 0));

    assertThat(outcome).isInstanceOf(RunOutcome.Stopped.class);
  }

  @Test
  void budgetThatIsSpentBeforeTheNodesHadTimeIsStillOutOfSteps() {
    RunOutcome outcome = gossip(_ -> Meter.tick(BUDGET / 50));

    assertThat(outcome).isInstanceOf(RunOutcome.Stopped.class);
  }

  private static RunOutcome gossip(LongConsumer work) {
    return run(
        "gossip", new Scenario("peer", "sparse", 1), () -> new Silent(new LinkedHashMap<>(), work));
  }

  private static RunOutcome run(String engine, Scenario scenario, Strategy strategy) {
    return Engines.named(engine).run(scenario, strategy, new RunOptions(BUDGET, false)).outcome();
  }

  private static void assertViolation(
      RunOutcome outcome, String engine, String property, String english, String chinese) {
    assertThat(outcome)
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class,
            violation -> {
              assertThat(violation.property()).isEqualTo(property);
              assertThat(SentenceRenderer.of(engine, Locale.ENGLISH).render(violation.says()))
                  .startsWith(english);
              assertThat(SentenceRenderer.of(engine, Locale.CHINESE).render(violation.says()))
                  .startsWith(chinese);
            });
  }
}
