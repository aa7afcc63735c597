package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;

import api.FaultLab.Ping;
import api.FaultLab.Status;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.api.Node;
import dev.faultline.custom.api.NodeContext;
import dev.faultline.custom.spec.History;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.metering.Meter;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `converges` and `eventuallyAlways`, with a deadline of one second.
class StabilityWatchTest {

  @ParameterizedTest
  @CsvSource({
    "1, 1, 9999, false",
    "1, 200, 9999, false",
    "1, 450, 9999, false",
    "5, 200, 9999, false",
    "5, 1500, 1, false",
    "1, 1500, 1, false",
    "1, 30000, 9999, false",
    "5, 30000, 9999, false",
    "1, 300, 2, true",
    "5, 450, 2, true"
  })
  void outputsMayFlipOnlyBeforeTheDeadline(int nodes, int millis, int flips, boolean passes) {
    Strategy flipper = () -> new Flipper(nodes, millis, flips);
    String expected = passes ? new RunOutcome.Passed().toString() : "stays";

    assertThat(FaultLabFixture.verdict(run(StabilityWatchTest::converges, flipper)))
        .isEqualTo(expected);
    assertThat(FaultLabFixture.verdict(run(StabilityWatchTest::staysOn, flipper)))
        .isEqualTo(expected);
  }

  @Test
  void verdictsStateTheFlip() {
    Strategy flipper = () -> new Flipper(1, 5_000, 1);

    assertThat(text(run(StabilityWatchTest::converges, flipper)))
        .containsSubsequence("No convergence", "true", "server1", "false", "5000 ms");
    assertThat(text(run(StabilityWatchTest::staysOn, flipper))).startsWith("Off. The condition");
  }

  @Test
  void eventuallyNeedsToHoldOnlyOnceAndGetsNoExtraTime() {
    Consumer<FaultLabFixture> spec =
        lab -> {
          lab.exercise().eventuallyAlways("stays", _ -> {});
          lab.exercise()
              .eventually(
                  "once",
                  history -> {
                    if (history.events(Status.class).size() != 6) {
                      history.fail("Not exactly one flip.");
                    }
                  });
        };

    assertThat(run(spec, () -> new Flipper(1, 400, 9)).outcome())
        .isEqualTo(new RunOutcome.Passed());
    assertThat(FaultLabFixture.verdict(run(spec, () -> new Flipper(1, 5_000, 1))))
        .isEqualTo("once");
  }

  @ParameterizedTest
  @CsvSource({"200, 1", "200, 2", "30000, 1"})
  void missedDeadlineIsMarkedAtTheDeadlineEvenIfNothingHappensThen(int millis, int flips) {
    RunResult result =
        run(
            lab -> lab.exercise().eventually("never", history -> history.fail("Never.")),
            () -> new Flipper(1, millis, flips));

    TraceEvent mark = Objects.requireNonNull(result.trace()).events().getLast();
    assertThat(mark.kind()).isEqualTo(TraceEvent.Kind.BREAK);
    // The faults of a plan without any stop at 1 ms.
    assertThat(mark.timeMicros()).isEqualTo(1_001_000);
    assertThat(text(result)).startsWith("Never. The deadline was at 1001 ms: its 1000 ms count");
  }

  @ParameterizedTest
  @CsvSource({"0", "20000"})
  void watchDoesNotUseUpABudget(int stepsPerHeartbeat) {
    RunResult result =
        run(
            lab -> {
              converges(lab);
              lab.exercise().messageBudget("few", 200);
            },
            () -> new Heartbeats(stepsPerHeartbeat),
            1);

    assertThat(result.outcome()).isEqualTo(new RunOutcome.Passed());
    assertThat(result.measurements()).hasSize(1);
    assertThat(result.steps()).isLessThan(5_000_000);
  }

  private static void converges(FaultLabFixture lab) {
    lab.exercise().converges("stays", lab.servers(), Status.class);
  }

  private static void staysOn(FaultLabFixture lab) {
    lab.exercise().eventuallyAlways("stays", StabilityWatchTest::checkOn);
  }

  private static void checkOn(History history) {
    if (!history.events(Status.class).getLast().value().leads()) {
      history.fail("Off.");
    }
  }

  private static RunResult run(Consumer<FaultLabFixture> properties, Strategy strategy) {
    return run(properties, strategy, 0);
  }

  private static RunResult run(
      Consumer<FaultLabFixture> properties, Strategy strategy, int requests) {
    Consumer<FaultLabFixture> spec =
        lab -> {
          lab.servers().emits(Status.class);
          lab.scenario().operations(requests);
        };
    return FaultLabFixture.run(FaultLabFixture.engine(spec.andThen(properties)), strategy, 1);
  }

  private static String text(RunResult result) {
    return SentenceRenderer.of("custom-faults", Locale.ENGLISH)
        .render(((RunOutcome.Broken) result.outcome()).says());
  }

  /// Every node starts with `true`, and the first `nodes` flip their output every `millis`.
  private record Flipper(int nodes, int millis, int flips) implements Node {
    @Override
    public void start(NodeContext context) {
      onTimer(new Ping(0), context);
    }

    @Override
    public void onTimer(Payload tag, NodeContext context) {
      int done = ((Ping) tag).number();
      context.emit(new Status(done % 2 == 0));
      if (context.self().index() < nodes && done < flips) {
        context.setTimer(millis * 1_000L, new Ping(done + 1));
      }
    }
  }

  /// Repeats the same output and a message every 10 ms.
  private static final class Heartbeats extends FaultLabFixture.QuorumServer {
    private final int steps;

    Heartbeats(int steps) {
      super(1);
      this.steps = steps;
    }

    @Override
    public void start(NodeContext context) {
      onTimer(new Status(true), context);
    }

    @Override
    public void onTimer(Payload tag, NodeContext context) {
      Meter.tick(steps);
      context.emit(tag);
      context.send(context.self(), tag);
      context.setTimer(10_000, tag);
    }

    @Override
    public void onMessage(NodeId from, Payload message, NodeContext context) {
      if (!(message instanceof Status)) {
        super.onMessage(from, message, context);
      }
    }
  }
}
