package dev.faultline.engine.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.remote.api.ClientContext;
import dev.faultline.engine.remote.api.RemoteCall;
import dev.faultline.engine.remote.api.Reply;
import dev.faultline.engine.remote.api.Request;
import dev.faultline.engine.remote.api.ServerContext;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// Misbehaving strategies: each is rejected with a specific message.
@SuppressWarnings("NullAway") // They pass null on purpose.
class HostileCallTest {

  private static final Engine ENGINE = Engines.named("remote");

  /// Solves only the first stage.
  private static class BasicCall implements RemoteCall {

    @Override
    public void onCall(Request request, ClientContext context) {
      context.send(context.server(), request);
    }

    @Override
    public void onRequest(NodeId client, Request request, ServerContext context) {
      context.send(client, context.execute(request));
    }

    @Override
    public void onReply(Reply reply, ClientContext context) {
      context.complete(reply);
    }
  }

  private record CustomMessage(int number) implements Payload {}

  @Test
  void executesNull() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onRequest(NodeId client, Request request, ServerContext context) {
                    context.execute(null);
                  }
                }))
        .startsWith("s0 called execute with null (");
  }

  @Test
  void completesNull() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onReply(Reply reply, ClientContext context) {
                    context.complete(null);
                  }
                }))
        .startsWith("c1 completed a call with null (");
  }

  @Test
  void sendsNull() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onCall(Request request, ClientContext context) {
                    context.send(context.server(), null);
                  }
                }))
        .startsWith("Node c1 sent or stored null");
  }

  @Test
  void sendsARequestWithoutAnOrder() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onCall(Request request, ClientContext context) {
                    context.send(context.server(), new Request(request.id(), null));
                  }
                }))
        .startsWith("Invented request: c1 sent a request 1 that matches none of its calls.");
  }

  @Test
  void sendsToUnknownNode() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onCall(Request request, ClientContext context) {
                    context.send(new NodeId(5), request);
                  }
                }))
        .startsWith("Node c1 sent a message to n5, which does not exist. The nodes are n0 to n1");
  }

  @Test
  void customMessageIsIgnored() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onCall(Request request, ClientContext context) {
                    context.send(context.server(), new CustomMessage(1));
                  }
                }))
        .startsWith("Request not sent: c1 never sent request 1");
  }

  @Test
  void executesAnotherOrder() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onRequest(NodeId client, Request request, ServerContext context) {
                    context.execute(new Request(request.id(), "champagne"));
                  }
                }))
        .isEqualTo("Invented request: s0 executed a request 1 of c1 that matches no call.");
  }

  @Test
  void completesUnknownCall() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onCall(Request request, ClientContext context) {
                    context.complete(new Reply(99, "latte #1"));
                  }
                }))
        .isEqualTo("Invented request: c1 completed request 99, which matches none of its calls.");
  }

  @Test
  void executesForever() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onRequest(NodeId client, Request request, ServerContext context) {
                    while (true) {
                      context.execute(request);
                    }
                  }
                }))
        .isEqualTo("Step limit exceeded: node s0 used up the step budget.");
  }

  @Test
  void sendsForever() {
    assertThat(
            verdict(
                new BasicCall() {
                  @Override
                  public void onCall(Request request, ClientContext context) {
                    while (true) {
                      context.send(context.server(), request);
                    }
                  }
                }))
        .startsWith("Too many messages: node c1 sent 5,000 messages from one callback.");
  }

  @Test
  void completesWithOversizedReply() {
    String message =
        verdict(
            new BasicCall() {
              @Override
              public void onReply(Reply reply, ClientContext context) {
                context.complete(new Reply(reply.id(), "x".repeat(5_000)));
              }
            });

    assertThat(message)
        .startsWith("Wrong reply: c1 completed request 1 with “xxx")
        .hasSizeLessThan(400);
  }

  @Test
  void serverTimerIsIgnored() {
    RunResult result =
        run(
            new BasicCall() {
              @Override
              public void onRequest(NodeId client, Request request, ServerContext context) {
                context.setTimer(1, new CustomMessage(1));
                super.onRequest(client, request, context);
              }

              @Override
              public void onTimer(Payload tag, ClientContext context) {
                throw new IllegalStateException("called");
              }
            });

    assertThat(result.outcome()).isInstanceOf(RunOutcome.Passed.class);
  }

  private static String verdict(RemoteCall strategy) {
    Sentence message =
        switch (run(strategy).outcome()) {
          case RunOutcome.Broken violation -> violation.says();
          case RunOutcome.Stopped stopped -> stopped.says();
          case RunOutcome.Passed _ -> Sentence.of("passed");
          case RunOutcome.Inconclusive inconclusive -> inconclusive.says();
        };
    return SentenceRenderer.of("remote", Locale.ENGLISH).render(message);
  }

  private static RunResult run(RemoteCall strategy) {
    return ENGINE.run(
        new Scenario("call", "calm", 42), () -> strategy, new RunOptions(100_000, true));
  }
}
