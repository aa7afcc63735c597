package dev.faultline.grader;

import dev.faultline.custom.CustomEngine;
import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.grader.verify.Dialect;
import dev.faultline.sim.Engines;
import dev.faultline.sim.adversary.fuzzer.Fuzzer;
import java.util.List;
import java.util.Optional;

/// The exercise with which runners warm up for any custom exercise. Warm-ups precede the full jail,
/// so they must not run an author's code.
final class CustomWarmupExercise {
  private static final String IMPORTS =
      "import dev.faultline.api.*; import dev.faultline.custom.api.*; ";
  private static final String API =
      """
      public interface Echo extends Node {
        record Value(String key, int number) implements Payload {}
      }
      """;
  private static final String SPEC =
      """
      import api.Echo.Value;
      import dev.faultline.custom.spec.*;
      public class Spec implements Specification {
        public void define(ExerciseBuilder exercise) {
          Nodes servers = exercise.learnerNodes("server", 2).emits(Value.class);
          exercise.nodes("sink", 1, () -> new Node() {});
          exercise.clients("client", 2, servers).send(Value.class, Value.class, r -> new Value("x", r.nextInt(9)));
          exercise.localCalls(servers).send(Value.class, Value.class, r -> new Value("y", 0));
          exercise.scenario("faults").loss().duplication().delays().partitions().crashes(servers);
          exercise.preset("one").request(0, servers.get(0), new Value("y", 1));
          exercise.linearizable("echoed", Value.class, 0, (state, it) -> state, (state, it) -> it);
          exercise.invariant("named", Value.class, (event, history) -> history.name(event.node()));
          exercise.eventually("listed", history -> history.events(Value.class));
          exercise.completes("answered");
        }
      }
      """;
  private static final String SOLUTION =
      """
      public class Server implements api.Echo {
        public void onRequest(Call call, Payload operation, NodeContext context) {
          context.disk().put("last", operation);
          context.disk().sync();
          context.send(context.nodes("sink").getFirst(), operation);
          context.emit(operation);
          context.show("call", "#" + call.number());
          context.reply(call, operation);
        }
      }
      """;

  private static final String SERVICE =
      """
      public class Sale implements dev.faultline.engine.spring.api.FlashSale {
        @org.springframework.transaction.annotation.Transactional
        public boolean buy(long userId, long itemId) {
          return false;
        }
      }
      """;

  private CustomWarmupExercise() {}

  /// What warms up the runners of `dialect`.
  static Submission submission(Dialect dialect) {
    return dialect == Dialect.SPRING ? service() : submission();
  }

  private static Submission service() {
    ExerciseSpec exercise =
        new ExerciseSpec(
            "warm-up/sale",
            "",
            SpringSubmission.ENGINE,
            "sale",
            "Sale",
            List.of(new ScenarioFamilySpec("outage", 40, 0, 1)),
            1_000_000,
            ExerciseSpec.Reveal.TRACE);
    return new Submission(
        exercise, List.of(new SourceFile("Sale.java", SERVICE)), Submission.Mode.RUN);
  }

  static Submission submission() {
    SourceFile solution = new SourceFile("Server.java", IMPORTS + SOLUTION);
    CustomSources sources =
        new CustomSources(
            "Echo",
            List.of(new SourceFile("api/Echo.java", "package api; " + IMPORTS + API)),
            new SourceFile("Spec.java", IMPORTS + SPEC),
            "Server",
            solution);
    List<ScenarioFamilySpec> families =
        List.of(
            new ScenarioFamilySpec("faults", 40, 0, 1),
            ScenarioFamilySpec.fuzzed(Fuzzer.EVENTS, 1));
    ExerciseSpec exercise =
        new ExerciseSpec(
            "warm-up/echo",
            "",
            Engines.CUSTOM_PREFIX,
            CustomEngine.ROLE,
            "Server",
            families,
            1_000_000,
            ExerciseSpec.Reveal.TRACE,
            Optional.of(sources));
    return new Submission(exercise, List.of(solution), Submission.Mode.RUN);
  }
}
