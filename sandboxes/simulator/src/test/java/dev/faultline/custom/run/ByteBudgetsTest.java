package dev.faultline.custom.run;

import static dev.faultline.custom.run.FaultLabFixture.events;
import static dev.faultline.custom.run.FaultLabFixture.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import api.FaultLab.Ping;
import api.FaultLab.Pong;
import dev.faultline.api.Payload;
import dev.faultline.custom.api.Call;
import dev.faultline.custom.api.Node;
import dev.faultline.custom.api.NodeContext;
import dev.faultline.custom.spec.BudgetBuilder;
import dev.faultline.custom.spec.ScenarioBuilder;
import dev.faultline.sim.Measurement;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.TraceEvent;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ByteBudgetsTest {
  private static final Block BLOCK = new Block("x".repeat(98));

  record Block(String text) implements Payload {}

  @Test
  void messagesQueueOnlyOnTheirOwnLink() {
    RunResult result = run(it -> it.queuedBytes(200));

    // The request has 18 bytes, the reply 10, and a block 100. Each also takes 1 ms of latency.
    assertThat(events(result, TraceEvent.Kind.DELIVER))
        .extracting(TraceEvent::timeMicros)
        .startsWith(102_800L, 105_800L, 113_800L, 123_800L);
  }

  @Test
  void valuesMayEqualTheirLimits() {
    RunResult result =
        run(it ->
            it.messageBytes(100)
                .queuedBytes(200)
                .writtenBytesPerCallback(202)
                .sentBytesPerOperation(210)
                .writtenBytesPerOperation(202)
                .syncsPerOperation(1));

    assertThat(verdict(result)).isEqualTo("Passed[]");
    assertThat(result.measurements())
        .extracting(Measurement::value)
        .containsExactly(100L, 200L, 202L, 210L, 202L, 100L);
  }

  @Test
  void exceededPeakEndsTheRunAndNamesTheRecord() {
    for (Consumer<BudgetBuilder> limit :
        List.<Consumer<BudgetBuilder>>of(
            it -> it.messageBytes(99),
            it -> it.queuedBytes(199),
            it -> it.writtenBytesPerCallback(201))) {
      RunResult result = run(limit);

      assertThat(((RunOutcome.Broken) result.outcome()).says().arguments())
          .contains("server1", "Block");
      assertThat(events(result, TraceEvent.Kind.COMPLETE)).isEmpty();
    }
  }

  @Test
  void exceededAverageFails() {
    assertThat(verdict(run(it -> it.sentBytesPerOperation(209)))).isEqualTo("cheap");
    assertThat(verdict(run(it -> it.writtenBytesPerOperation(201)))).isEqualTo("cheap");
    assertThat(verdict(run(it -> it.syncsPerOperation(0)))).isEqualTo("cheap");
  }

  @Test
  void nodesKnowSizesAndTheLowestMessageLimit() {
    assertThat(shown(it -> it.messageBytes(700).messageBytes(500))).contains("100 of 500");
    assertThat(shown(it -> it.diskWrites(9))).contains("100 of 262144");
  }

  private static String shown(Consumer<BudgetBuilder> limits) {
    return events(run(limits), TraceEvent.Kind.EXECUTE).toString();
  }

  /// Two requests, on links that carry 10 bytes in a millisecond, or 5 to the client.
  private static RunResult run(Consumer<BudgetBuilder> limits) {
    SpecEngine engine =
        FaultLabFixture.engine(lab -> {
          ScenarioBuilder scenario =
              lab.script(script ->
                  script
                      .request(100, lab.client(), new Ping(1))
                      .request(200, lab.client(), new Ping(2)));
          scenario.latency(Duration.ofMillis(1), Duration.ofMillis(1)).bandwidth(10_000);
          scenario.bandwidth(lab.client(), 5_000);
          limits.accept(lab.exercise().budget("cheap", scenario));
        });
    return FaultLabFixture.run(engine, Server::new, 1);
  }

  private static final class Server implements Node {
    @Override
    public void onRequest(Call call, Payload operation, NodeContext context) {
      context.disk().append(BLOCK);
      context.disk().put("k", BLOCK);
      context.disk().sync();
      context.send(context.peers().getFirst(), BLOCK);
      context.send(context.peers().getFirst(), BLOCK);
      context.show("size", context.sizeBytes(BLOCK) + " of " + context.maxMessageBytes());
      context.reply(call, new Pong());
    }
  }
}
