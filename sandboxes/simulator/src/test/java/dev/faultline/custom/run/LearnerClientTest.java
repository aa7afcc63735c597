package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;

import api.Tickets.Issuer;
import api.Tickets.Take;
import api.Tickets.Ticket;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.CustomEngine;
import dev.faultline.custom.api.Call;
import dev.faultline.custom.api.Node;
import dev.faultline.custom.api.NodeContext;
import dev.faultline.custom.spec.Specification;
import dev.faultline.custom.spec.Workload;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.SentenceRenderer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/// The calls of the learner's own clients, and the names of nodes.
class LearnerClientTest {
  private final List<String> events = new ArrayList<>();

  @Test
  void laterOperationsWaitAndReuseTheCall() {
    RunOutcome outcome = run("burst", (call, context) -> context.setTimer(5_000, call));

    assertThat(outcome).isInstanceOf(RunOutcome.Passed.class);
    assertThat(events).containsExactly("1 take", "6 client1-0", "6 take", "11 client1-0");
  }

  @Test
  void crashDiscardsWaitingOperationsAndKeepsTheCall() {
    RunOutcome outcome = run("crash", (call, context) -> context.setTimer(5_000, call));

    assertThat(outcome).isInstanceOf(RunOutcome.Passed.class);
    assertThat(events).containsExactly("1 take", "20 take", "25 client1-0");
  }

  @Test
  void anotherNodeCannotReply() {
    RunOutcome outcome =
        run("burst", (call, context) -> context.send(context.peers().getFirst(), call));

    assertThat(message(outcome)).startsWith("Node client2 replied to a call of client1");
  }

  @Test
  void theMonitorsNumberIsNotAValidCall() {
    RunOutcome outcome =
        run("burst", (call, context) -> context.reply(new Call(call.client(), 1), new Ticket("x")));

    assertThat(message(outcome)).contains("call 1, which was never made");
  }

  @Test
  void violationNamesTheNodesInsideValues() {
    RunOutcome outcome = run("burst", (_, context) -> context.emit(new Issuer(context.self())));

    assertThat(message(outcome)).contains("Issuer(node=client1)");
  }

  @Test
  void namesEndWithTheRunEvenIfItThrows() {
    RunOutcome outcome =
        run(
            "burst",
            (_, context) -> {
              throw new IllegalStateException(context.peers() + " " + new NodeId(7));
            });

    assertThat(message(outcome)).contains("[client2] n7");
    assertThat(new NodeId(0)).hasToString("n0");
  }

  private RunOutcome run(String scenario, BiConsumer<Call, NodeContext> onRequest) {
    Specification spec =
        exercise -> {
          Workload clients =
              exercise.learnerClients("client", 2).send(Take.class, Ticket.class, _ -> new Take());
          NodeId first = clients.get(0);
          assertThat(first).hasToString("client1");
          exercise
              .scenario("burst")
              .operations(0)
              .script((script, _) ->
                  script.request(1, first, new Take()).request(2, first, new Take()));
          exercise
              .scenario("crash")
              .operations(0)
              .script((script, _) ->
                  script
                      .request(1, first, new Take())
                      .request(2, first, new Take())
                      .crash(first, 3, 5)
                      .request(20, first, new Take()));
          exercise.invariant(
              "log",
              Payload.class,
              (event, _) ->
                  events.add(
                      event.timeMicros() / 1_000
                          + " "
                          + (event.value() instanceof Ticket(String id) ? id : "take")));
          exercise.converges("same", clients.nodes(), Issuer.class);
          exercise.completes("answered");
        };
    return SpecEngine.of("custom-test", 1, () -> spec, Optional.empty(), _ -> Map.of())
        .run(
            new Scenario(CustomEngine.ROLE, scenario, 1),
            () -> new Client(onRequest),
            new RunOptions(1_000_000, false))
        .outcome();
  }

  private static String message(RunOutcome outcome) {
    return SentenceRenderer.of("custom-test", Locale.ENGLISH)
        .render(
            outcome instanceof RunOutcome.Broken broken
                ? broken.says()
                : ((RunOutcome.Stopped) outcome).says());
  }

  /// Replies twice to each call that it gets as a timer or as a message.
  private record Client(BiConsumer<Call, NodeContext> handler) implements Node {
    @Override
    public void onRequest(Call call, Payload operation, NodeContext context) {
      handler.accept(call, context);
    }

    @Override
    public void onMessage(NodeId from, Payload message, NodeContext context) {
      onTimer(message, context);
    }

    @Override
    public void onTimer(Payload tag, NodeContext context) {
      Call call = (Call) tag;
      context.reply(call, new Ticket(call.client() + "-" + call.number()));
      context.reply(call, new Ticket("repeated"));
    }
  }
}
