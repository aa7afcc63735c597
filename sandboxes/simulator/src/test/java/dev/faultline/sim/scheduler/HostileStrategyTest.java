package dev.faultline.sim.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.scheduler.KernelTestCluster.Ping;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class HostileStrategyTest {

  @Test
  void unknownNodeErrorListsValidNodes() {
    StrategyFailure failure = failureOf(context -> context.send(new NodeId(3), new Ping(1)));

    assertThat(failure.reason()).isEqualTo(RunOutcome.StopReason.THREW);
    assertThat(message(failure)).contains("Node n1 sent a message to n3", "The nodes are n0 to n2");
  }

  @Test
  void negativeDelayHasASpecificMessage() {
    StrategyFailure failure = failureOf(context -> context.setTimer(-1, new Ping(1)));

    assertThat(message(failure)).contains("Use 0 for an immediate timer");
  }

  @Test
  @SuppressWarnings({"DataFlowIssue", "NullAway"}) // learners' code is not checked for nulls
  void nullArgumentHasASpecificMessage() {
    assertThat(message(failureOf(context -> context.send(new NodeId(0), null)))).contains("null");
    assertThat(message(failureOf(context -> context.setTimer(1, null)))).contains("null");
    assertThat(message(failureOf(context -> context.disk().put("key", null)))).contains("null");
    assertThat(message(failureOf(context -> context.disk().append(null)))).contains("null");
  }

  @Test
  void unsupportedPayloadErrorSuggestsRecords() {
    Payload lambda = new Payload() {};

    assertThat(message(failureOf(context -> context.send(new NodeId(0), lambda))))
        .contains("which is not a supported type", "Use records");
  }

  @Test
  void valueOfAHundredMegabytesIsTooLarge() {
    StrategyFailure failure =
        failureOf(context -> context.send(new NodeId(0), new Blob(new byte[100_000_000])));

    assertThat(message(failure)).contains("Node n1", "Send it in pieces");
  }

  @Test
  void aMillionTimersAreTooMany() {
    StrategyFailure failure =
        failureOf(context -> {
          for (int i = 0; i < 1_000_000; i++) {
            context.setTimer(i, new Ping(i));
          }
        });

    assertThat(failure.reason()).isEqualTo(RunOutcome.StopReason.STEPS);
    assertThat(message(failure)).contains("5,000 pending timers");
  }

  @Test
  void aMillionMessagesAreTooMany() {
    StrategyFailure failure =
        failureOf(context -> {
          for (int i = 0; i < 1_000_000; i++) {
            context.send(new NodeId(1), new Ping(i));
          }
        });

    assertThat(message(failure)).contains("5,000 messages");
  }

  @Test
  void endlessWritesExceedTheLimit() {
    StrategyFailure puts =
        failureOf(context -> {
          while (true) {
            context.disk().put("key", new Ping(1));
          }
        });
    StrategyFailure appends =
        failureOf(context -> {
          while (true) {
            context.disk().append(new Ping(1));
          }
        });

    assertThat(puts.reason()).isEqualTo(RunOutcome.StopReason.MEMORY);
    assertThat(message(puts)).isEqualTo(message(appends)).contains("Too many writes");
  }

  @Test
  void completedTimersAndMessagesDoNotCount() {
    KernelTestCluster cluster = new KernelTestCluster();
    cluster
        .onStart((node, context) -> context.setTimer(1, new Ping(6_000)))
        .onTimer((tag, context) -> {
          context.send(context.self(), tag);
          if (tag instanceof Ping(int left) && left > 0) {
            context.setTimer(1, new Ping(left - 1));
          }
        });

    assertThat(cluster.run(1).stop()).isNull();
    assertThat(cluster.log()).hasSizeGreaterThan(12_000);
  }

  @Test
  void caughtMisuseDoesNotStopTheRun() {
    KernelTestCluster cluster = new KernelTestCluster();
    cluster.onStart((node, context) -> {
      try {
        context.send(new NodeId(9), new Ping(1));
      } catch (IllegalArgumentException e) {
        cluster.append(context, String.valueOf(e.getMessage()));
      }
    });

    assertThat(cluster.run(1).stop()).isNull();
    assertThat(cluster.log()).hasSize(3).first().asString().contains("there is no node n9");
  }

  @Test
  void floodOfMessagesSpendsTheBudget() {
    StrategyFailure failure =
        failureOf(context -> {
          while (true) {
            context.send(new NodeId(1), new Ping(1));
          }
        });

    assertThat(failure.reason()).isEqualTo(RunOutcome.StopReason.STEPS);
  }

  @Test
  void endlessRecursionExceedsDepthLimit() {
    assertThat(failureOf(HostileStrategyTest::recurse).reason())
        .isEqualTo(RunOutcome.StopReason.DEPTH);
  }

  @Test
  void neverCallsMethodsOfLearnerExceptions() {
    StrategyFailure failure =
        failureOf(context -> {
          throw new HostileException();
        });

    assertThat(failure.message().arguments()).contains("HostileException");
  }

  @SuppressWarnings("InfiniteRecursion") // that is what is tested
  private static void recurse(Context context) {
    recurse(context);
  }

  @SuppressWarnings("ArrayRecordComponent") // as learners may write it
  private record Blob(byte[] bytes) implements Payload {}

  private static String message(StrategyFailure failure) {
    return SentenceRenderer.of(Engines.CUSTOM_PREFIX, Locale.ENGLISH).render(failure.message());
  }

  private static StrategyFailure failureOf(Consumer<Context> action) {
    KernelTestCluster cluster = new KernelTestCluster();
    cluster.onStart((node, context) -> {
      if (node == 1) {
        action.accept(context);
      }
    });
    StrategyFailure failure = cluster.run(1).stop();
    assertThat(failure).isNotNull();
    return java.util.Objects.requireNonNull(failure);
  }

  private static final class HostileException extends RuntimeException {

    @Override
    public String getMessage() {
      throw new AssertionError("getMessage was called");
    }

    @Override
    public StackTraceElement[] getStackTrace() {
      throw new AssertionError("getStackTrace was called");
    }
  }
}
