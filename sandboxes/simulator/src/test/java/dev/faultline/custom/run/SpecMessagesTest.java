package dev.faultline.custom.run;

import static dev.faultline.custom.run.FaultLabFixture.engine;
import static dev.faultline.custom.run.FaultLabFixture.events;
import static dev.faultline.custom.run.FaultLabFixture.run;
import static dev.faultline.custom.run.FaultLabFixture.starting;
import static dev.faultline.custom.run.FaultLabFixture.verdict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import api.FaultLab.Ping;
import api.FaultLab.Pong;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.CustomEngine;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.TraceEvent.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpecMessagesTest {
  private static final Strategy COUNTS =
      () ->
          starting(context ->
              IntStream.range(0, context.self().index() == 0 ? 500 : 0)
                  .forEach(i -> context.send(new NodeId(1), new Ping(i))));

  @Test
  void fifoLinkKeepsItsOrderUnderDelaysAndDuplication() {
    Consumer<FaultLabFixture> faults =
        lab ->
            lab.script(it -> it.delay("Ping", lab.server(0), lab.server(1), 3, 90))
                .delays(Duration.ofMillis(50))
                .duplication();

    List<Integer> unordered = delivered(faults);
    List<Integer> ordered = delivered(faults.andThen(lab -> lab.exercise().fifoLinks()));

    assertThat(ordered)
        .isSorted()
        .hasSizeGreaterThan(500)
        .hasSameSizeAs(unordered)
        .isNotEqualTo(unordered);
  }

  @Test
  void lossRateIsTheShareOfLostMessages() {
    assertThat(delivered(lab -> lab.scenario().loss(0.8))).hasSizeBetween(75, 125);
    assertThatThrownBy(() -> engine(lab -> lab.scenario().loss(20)))
        .hasMessageContaining("loss, 20.0");
  }

  @Test
  void violationPointsAtTheSendAndInvariantsSeeNoMessage() {
    SpecEngine engine =
        engine(lab -> {
          lab.scenario().operations(0).loss(1);
          lab.exercise().invariant("blind", Payload.class, (_, history) -> history.fail("seen"));
          lab.exercise()
              .onSend(
                  "small",
                  Ping.class,
                  (message, history) -> {
                    if (message.value().number() == 7 && message.to().equals(lab.server(1))) {
                      history.fail("large");
                    }
                  });
        });

    RunResult result = run(engine, COUNTS, 1);

    assertThat(verdict(result)).isEqualTo("small");
    assertThat(
            Objects.requireNonNull(result.trace())
                .events()
                .get(((RunOutcome.Broken) result.outcome()).brokenAt()))
        .isEqualTo(events(result, Kind.SEND).get(7));
  }

  @Test
  void operationsFollowTheirWeights() {
    SpecEngine engine =
        engine(lab -> {
          lab.exercise().localCalls(lab.servers()).send(Pong.class, _ -> new Pong()).weight(9);
          lab.scenario().operations(500);
        });

    assertThat(engine.plan(CustomEngine.ROLE, "test", 1).operations())
        .filteredOn(it -> it.what().equals("Pong"))
        .hasSizeBetween(430, 470);
    assertThatThrownBy(() -> engine(lab -> lab.exercise().localCalls(lab.servers()).weight(2)))
        .hasMessageStartingWith("weight");
  }

  private static List<Integer> delivered(Consumer<FaultLabFixture> faults) {
    List<Integer> numbers = new ArrayList<>();
    run(
        engine(
            faults.andThen(lab ->
                lab.exercise()
                    .onDelivery(
                        "seen",
                        Ping.class,
                        (message, _) -> numbers.add(message.value().number())))),
        COUNTS,
        1);
    return numbers;
  }
}
